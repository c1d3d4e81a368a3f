package org.etcdbench.report.stats;

import org.apache.commons.math3.util.CombinatoricsUtils;

/** Decides from the run counts alone whether the gate's rank test can find any difference. */
public final class RankLimit {
  /** The family-wise significance level for interleaved runs. */
  public static final double ALPHA = 0.05;

  private RankLimit() {}

  /** The smallest p-value that these run counts allow, reached when the sides do not overlap. */
  public static double minPValue(int baseRuns, int runs) {
    return Math.min(1, 2 / CombinatoricsUtils.binomialCoefficientDouble(baseRuns + runs, runs));
  }

  /**
   * Whether no difference can be statistically significant.
   *
   * @param groups the number of groups of metrics that share their runs
   */
  public static boolean tooFewRuns(int baseRuns, int runs, int groups) {
    return minPValue(baseRuns, runs) * groups > ALPHA;
  }
}
