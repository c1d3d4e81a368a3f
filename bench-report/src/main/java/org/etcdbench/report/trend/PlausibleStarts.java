package org.etcdbench.report.trend;

/**
 * The positions at which a change may have begun. Noise can make a point near a small change look
 * like either level, so the best split alone would often name the wrong commits.
 *
 * @param lastBefore the index of the last point that is clearly at the earlier level
 * @param firstAfter the index of the first point that is clearly at the new level
 */
record PlausibleStarts(int lastBefore, int firstAfter) {
  /** A split is plausible if the best one is at most 20 times as likely. */
  private static final double MAX_LOG_ODDS = Math.log(20);

  /** The resolution of the histograms, squared. */
  private static final double MIN_VARIANCE = 1e-6;

  /**
   * Finds the positions in two adjacent levels with normal noise.
   *
   * @param split the index of the first logarithm of the second level; at least 1
   */
  static PlausibleStarts of(double[] logs, int split) {
    double before = StudentT.mean(logs, 0, split);
    double after = StudentT.mean(logs, split, logs.length);
    double squares =
        StudentT.squares(logs, 0, split, before)
            + StudentT.squares(logs, split, logs.length, after);
    double variance = Math.max(MIN_VARIANCE, squares / Math.max(1, logs.length - 2));
    double middle = (before + after) / 2;
    double weight = (after - before) / variance;

    int lastBefore = split - 1;
    double logOdds = 0;
    for (int i = split - 1; i > 0; i--) {
      logOdds += (middle - logs[i]) * weight;
      lastBefore = logOdds <= MAX_LOG_ODDS ? i - 1 : lastBefore;
    }
    int firstAfter = split;
    logOdds = 0;
    for (int i = split; i < logs.length - 1; i++) {
      logOdds += (logs[i] - middle) * weight;
      firstAfter = logOdds <= MAX_LOG_ODDS ? i + 1 : firstAfter;
    }
    return new PlausibleStarts(lastBefore, firstAfter);
  }
}
