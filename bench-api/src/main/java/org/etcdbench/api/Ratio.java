package org.etcdbench.api;

import java.util.Locale;

/**
 * The quotient of two rows' figures, with its 95% confidence interval.
 *
 * <p>Only the library creates this record. Its constructor is not supported API, and can change in
 * any release.
 *
 * @param what a description of the ratio, used in messages
 * @param low 0 if the measurements bound the ratio only from above
 * @param high infinite if they bound it only from below
 */
public record Ratio(String what, double value, double low, double high) {
  /**
   * Asserts that the entire confidence interval is below the limit.
   *
   * @throws AssertionError if the entire interval is above the limit
   * @throws InconclusiveException if the interval contains the limit
   */
  public void assertBelow(double limit) {
    decide(high < limit, low > limit, "below " + limit);
  }

  /**
   * Asserts that the entire confidence interval is above the limit.
   *
   * @throws AssertionError if the entire interval is below the limit
   * @throws InconclusiveException if the interval contains the limit
   */
  public void assertAbove(double limit) {
    decide(low > limit, high < limit, "above " + limit);
  }

  private void decide(boolean holds, boolean fails, String asked) {
    if (fails) {
      throw new AssertionError(this + ", but expected " + asked);
    }
    if (!holds) {
      throw new InconclusiveException(
          this
              + "; cannot determine whether it is "
              + asked
              + (low > 0 && Double.isFinite(high)
                  ? "; increase the number of runs"
                  : "; a row has too few requests, or was too slow for its load"));
    }
  }

  @Override
  public String toString() {
    if (Double.isInfinite(high)) {
      return String.format(Locale.ROOT, "%s is at least %.2f", what, low);
    }
    if (low == 0) {
      return String.format(Locale.ROOT, "%s is at most %.3g", what, high);
    }
    return String.format(Locale.ROOT, "%s is %.2f (%.2f to %.2f)", what, value, low, high);
  }
}
