package org.etcdbench.report.stats;

import org.apache.commons.math3.distribution.NormalDistribution;

/**
 * Estimates the runs per side needed to detect a change: n ≈ 2 ((z(1 − α/2) + z(power)) · CV ÷ ln(1
 * + change))². Detecting a change does not show that it exceeds a tolerance.
 */
public final class RunsNeeded {
  /** The statistical power: the probability of detecting the change. */
  public static final double POWER = 0.8;

  /**
   * With fewer runs, a rank test reaches 5% only if the groups do not overlap, so the formula would
   * be too optimistic.
   */
  private static final int MIN_RUNS = 5;

  private static final NormalDistribution NORMAL = new NormalDistribution(null, 0, 1);

  private RunsNeeded() {}

  /**
   * Returns the number of runs per side, at least 5.
   *
   * @param cv the runs' coefficient of variation, at least 0
   * @param change the smallest relevant change, such as 0.05 for 5%; positive
   * @param alpha the significance level of this test, after any adjustment
   */
  public static int perSide(double cv, double change, double alpha) {
    if (!(cv >= 0) || !(change > 0) || !(alpha > 0 && alpha < 1)) {
      throw new IllegalArgumentException(
          "cv must be >= 0, change > 0 and alpha 0..1, got: " + cv + ", " + change + ", " + alpha);
    }
    double z =
        NORMAL.inverseCumulativeProbability(1 - alpha / 2)
            + NORMAL.inverseCumulativeProbability(POWER);
    double root = z * cv / Math.log1p(change);
    int runs = (int) Math.min(Integer.MAX_VALUE, Math.ceil(2 * root * root));
    return Math.max(Math.max(runs, MIN_RUNS), leastFor(alpha));
  }

  /**
   * Returns the smallest change detectable with {@link #POWER}, such as 0.07 for a factor of 1.07.
   * Both run counts must be at least 1. See {@link #perSide} for the other parameters.
   */
  public static double visibleChange(double cv, int baseRuns, int runs, double alpha) {
    double z =
        NORMAL.inverseCumulativeProbability(1 - alpha / 2)
            + NORMAL.inverseCumulativeProbability(POWER);
    return Math.expm1(z * cv * Math.sqrt(1.0 / baseRuns + 1.0 / runs));
  }

  /** Returns the fewest runs per side at which a rank test can reach significance. */
  public static int leastFor(double alpha) {
    int runs = 1;
    // the smallest possible p-value is 2 / C(2n, n)
    double choices = 2;
    while (2 / choices > alpha) {
      runs++;
      choices *= (2.0 * runs) * (2 * runs - 1) / ((double) runs * runs);
    }
    return runs;
  }
}
