package org.etcdbench.report.trend;

import org.etcdbench.core.util.Require;

/**
 * The thresholds for reporting a change.
 *
 * @param windowLength the number of points analyzed together, at least 2
 * @param maxPValue the exclusive upper limit of the p-value, in (0, 1]
 * @param minMagnitude the exclusive lower limit of the magnitude, at least 0
 */
record Limits(int windowLength, double maxPValue, double minMagnitude) {

  /** Otava's default window length. */
  static final int WINDOW_LENGTH = 50;

  Limits {
    Require.atLeast("windowLength", windowLength, 2);
    if (!(maxPValue > 0 && maxPValue <= 1)) {
      throw new IllegalArgumentException("maxPValue must be > 0 and <= 1, got: " + maxPValue);
    }
    Require.nonNegative("minMagnitude", minMagnitude);
  }

  /** A looser threshold for the first pass, because weak splits can reveal strong ones. */
  double firstPassPValue() {
    if (maxPValue < 0.05) {
      return 10 * maxPValue;
    }
    return maxPValue < 0.5 ? 2 * maxPValue : maxPValue;
  }

  /** Whether a change is significant and large enough to report. */
  boolean accept(Shift shift) {
    return shift.pValue() < maxPValue && shift.magnitude() > minMagnitude;
  }
}
