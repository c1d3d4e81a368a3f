package org.etcdbench.report.trend;

/**
 * The difference between two adjacent segments of a series.
 *
 * @param ratio the later level divided by the earlier level
 */
record Shift(double pValue, double ratio) {

  /** The symmetric relative change: both halving and doubling give 1. */
  double magnitude() {
    return Math.max(Math.abs(ratio - 1), Math.abs(1 / ratio - 1));
  }
}
