package org.etcdbench.report.trend;

import java.util.Objects;

/**
 * A lasting change in a series.
 *
 * @param index the index of the first point after the change
 * @param before the geometric mean of the preceding segment, excluding outliers
 * @param after the geometric mean of the following segment, excluding outliers
 * @param pValue from Student's t-test on the logarithms of both segments, or on their slope
 * @param pointsBefore the number of points in {@code before}
 * @param pointsAfter the number of points in {@code after}
 */
public record TrendChange(
    int index,
    double before,
    double after,
    double pValue,
    int pointsBefore,
    int pointsAfter,
    Meaning meaning) {

  /** The number of points needed on each side to confirm a change. */
  public static final int POINTS_TO_CONFIRM = LastingChanges.MIN_POINTS;

  public TrendChange {
    Objects.requireNonNull(meaning, "meaning is null");
  }

  /** Whether a change is an improvement or a regression. */
  public enum Meaning {
    BETTER,
    WORSE
  }

  /** The change as a percentage of the earlier level. */
  public double changePct() {
    return 100 * (after / before - 1);
  }

  /** Whether the change is unconfirmed and later results could confirm it. */
  public boolean waits() {
    return !confirmed() && pointsAfter < POINTS_TO_CONFIRM;
  }

  /** Whether there are enough points on both sides to rule out a passing disturbance. */
  public boolean confirmed() {
    return pointsBefore >= POINTS_TO_CONFIRM && pointsAfter >= POINTS_TO_CONFIRM;
  }
}
