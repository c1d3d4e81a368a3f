package org.etcdbench.api;

import java.util.Locale;

/**
 * The typical ratio of runs, with its 95% confidence interval.
 *
 * @param what was divided, for messages
 */
public record Ratio(String what, double value, double low, double high) {
  /**
   * Returns if all of the interval is below a limit.
   *
   * @throws AssertionError if all of it is above
   * @throws InconclusiveException if the limit lies in it
   */
  public void assertBelow(double limit) {
    decide(high < limit, low > limit, "below " + limit);
  }

  /** The same the other way round. */
  public void assertAbove(double limit) {
    decide(low > limit, high < limit, "above " + limit);
  }

  private void decide(boolean holds, boolean fails, String asked) {
    if (fails) {
      throw new AssertionError(this + ", not " + asked);
    }
    if (!holds) {
      throw new InconclusiveException(
          this + ", and may be " + asked + " or not: more runs would tell");
    }
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%s is %.2f (%.2f to %.2f)", what, value, low, high);
  }
}
