package org.etcdbench.report.stats;

/** A confidence interval. The method that creates it defines the confidence level. */
public record Interval(double low, double high) {

  public Interval {
    if (!(low <= high)) {
      throw new IllegalArgumentException("low must be <= high, got: " + low + ", " + high);
    }
  }

  /** Whether the interval contains the value, including at its bounds. */
  public boolean contains(double value) {
    return low <= value && value <= high;
  }

  /** Whether the interval lies strictly between the two values. */
  public boolean inside(double below, double above) {
    return below < low && high < above;
  }
}
