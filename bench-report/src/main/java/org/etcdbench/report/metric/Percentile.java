package org.etcdbench.report.metric;

import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.BinomialDistribution;

/**
 * A percentile of recorded times. The number of requests below it is binomial, so even a small
 * sample bounds it, whatever the distribution (Hahn and Meeker 1991, "Statistical Intervals", 5.2).
 *
 * @param permille 1..999
 */
record Percentile(Function<Measured, TimeDistribution> times, int permille)
    implements ToDoubleFunction<Measured> {
  private static final int PERMILLE = 1000;

  /** The chance that a bound is wrong. */
  private static final double ALPHA = 0.05;

  @Override
  public double applyAsDouble(Measured measured) {
    return times.apply(measured).quantileNs(permille);
  }

  /** The number of requests that leaves {@link Metrics#LEAST_BEYOND_QUANTILE} beyond it. */
  int leastOk() {
    // integer arithmetic, because 100 * (1 - 0.9) is less than 10 in doubles
    int beyond = PERMILLE - permille;
    return (Metrics.LEAST_BEYOND_QUANTILE * PERMILLE + beyond - 1) / beyond;
  }

  /** The percentile, or its lower bound if there are too few requests; NaN if there is none. */
  double atLeastNs(Measured measured) {
    TimeDistribution sample = times.apply(measured);
    if (!isSmall(sample)) {
      return applyAsDouble(measured);
    }
    int count = (int) sample.count();
    int rank =
        new BinomialDistribution(null, count, (double) permille / PERMILLE)
            .inverseCumulativeProbability(ALPHA);
    // imported results have only a few percentiles, and any lower one is a bound too
    return IntStream.iterate(
            Math.min(PERMILLE - 1, PERMILLE * rank / count), lower -> lower > 0, lower -> lower - 1)
        .mapToDouble(sample::quantileNs)
        .filter(ns -> !Double.isNaN(ns))
        .findFirst()
        .orElse(Double.NaN);
  }

  /** The percentile, or its upper bound if there are too few requests; NaN if there is none. */
  double atMostNs(Measured measured) {
    TimeDistribution sample = times.apply(measured);
    if (!isSmall(sample)) {
      return applyAsDouble(measured);
    }
    // if none of n requests exceeds a value, fewer than 3/n of all do (rule of three)
    return sample.count() * (PERMILLE - permille) >= 3 * PERMILLE ? sample.maxNs() : Double.NaN;
  }

  private boolean isSmall(TimeDistribution sample) {
    return sample.count() > 0 && sample.count() < leastOk();
  }
}
