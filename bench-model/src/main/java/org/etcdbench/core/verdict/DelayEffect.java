package org.etcdbench.core.verdict;

import org.etcdbench.core.scenario.Slo;

/** The effect of the generator's delays on the latencies of a test. */
public sealed interface DelayEffect permits LongestPauseEffect, PauseEffect, StartDelayEffect {
  /** Reports omit a percentile that has fewer requests above it. */
  int MIN_BEYOND = 10;

  /** The share of the mean latency that the delays caused, from 0 to 1. */
  double shareOfMean();

  /** Whether the delays raised this percentile materially. */
  boolean raises(double percentile);

  /** The number of successful requests. */
  long requests();

  /** Whether there are enough requests to report this percentile. */
  default boolean supports(double percentile) {
    return requests() * (100 - percentile) / 100 >= MIN_BEYOND - 1e-6;
  }

  /** Whether the figure is reported, and the delays raised it materially. */
  default boolean distorts(Slo.Figure figure) {
    return switch (figure) {
      case MEAN -> supports(50) && shareOfMean() > GeneratorChecks.MATERIAL_SHARE;
      case P50 -> supports(50) && raises(50);
      case P90 -> supports(90) && raises(90);
      case P99 -> supports(99) && raises(99);
      case P999 -> supports(99.9) && raises(99.9);
      // the maximum is always reported, as an upper bound
      case MAX, QPS, ERRORS -> false;
    };
  }
}
