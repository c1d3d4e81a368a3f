package org.etcdbench.core.result;

/**
 * The rate at which a cluster just meets its targets, in requests per second.
 *
 * @param perSec the best estimate
 * @param lowPerSec lower end of the 90% interval
 * @param highPerSec upper end of the 90% interval
 */
public record CapacityEstimate(double perSec, double lowPerSec, double highPerSec) {
  public CapacityEstimate {
    if (!(lowPerSec > 0
        && lowPerSec <= perSec
        && perSec <= highPerSec
        && Double.isFinite(highPerSec))) {
      throw new IllegalArgumentException(
          "a capacity estimate must have 0 < lowPerSec <= perSec <= highPerSec, got: "
              + lowPerSec
              + ", "
              + perSec
              + ", "
              + highPerSec);
    }
  }

  /** The upper end of the interval divided by the lower end. */
  public double spread() {
    return highPerSec / lowPerSec;
  }

  /**
   * Whether the interval is narrow enough to be an answer: its ends differ by at most a factor of
   * 2.
   */
  public boolean useful() {
    return spread() <= 2;
  }

  /** Rounds a rate to trial precision: three significant digits, as a positive integer. */
  public static double round(double perSec) {
    double unit = Math.max(1, Math.pow(10, Math.floor(Math.log10(perSec)) - 2));
    return Math.max(1, Math.rint(perSec / unit) * unit);
  }
}
