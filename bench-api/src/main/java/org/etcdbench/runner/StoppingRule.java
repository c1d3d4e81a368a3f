package org.etcdbench.runner;

import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Decides when intervals are narrow enough. Stopping at the first narrow interval favors samples
 * whose variance is too low by chance, and a 95% interval then covers only about 90%. This is the
 * rule of Chow and Robbins (1965) with a minimum sample and the extra observations of Simons
 * (1968). {@code StoppingRuleTest} measures its coverage.
 */
final class StoppingRule {

  /** A narrow interval over fewer runs is ignored. */
  static final int FIRST_LOOK_RUNS = 5;

  /** Runs that must follow the first narrow interval. */
  static final int CONFIRMING_RUNS = 5;

  static final int MIN_RUNS = FIRST_LOOK_RUNS + CONFIRMING_RUNS;

  private static final double Z_95 = 1.96;

  /**
   * Student's t needs about z²/2 more observations than the normal distribution (Guenther 1981).
   */
  private static final int RUNS_FOR_T = 2;

  private StoppingRule() {}

  /**
   * The estimated total number of runs. It is at most {@code runs} exactly if the rule stops.
   *
   * @param narrow whether the intervals over the first n runs are within the target
   * @param errorPerTarget the current standard error divided by the target half-width
   */
  static int runsNeeded(int runs, IntPredicate narrow, double errorPerTarget) {
    int projected =
        narrow.test(runs)
            ? runs
            : (int)
                Math.max(
                    runs + 1,
                    Math.min(
                        1e6, Math.ceil(runs * Math.pow(Z_95 * errorPerTarget, 2)) + RUNS_FOR_T));
    int firstNarrow =
        IntStream.rangeClosed(FIRST_LOOK_RUNS, runs)
            .filter(narrow)
            .findFirst()
            .orElse(Math.max(FIRST_LOOK_RUNS, projected));
    return Math.max(projected, firstNarrow + CONFIRMING_RUNS);
  }
}
