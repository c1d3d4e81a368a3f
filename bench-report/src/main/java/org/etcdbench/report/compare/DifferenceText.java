package org.etcdbench.report.compare;

import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.util.RatioText;

/** Formats a difference consistently for all reports. */
final class DifferenceText {
  private DifferenceText() {}

  /** The ratio, which must have an estimate, with its interval if there is one. */
  static RatioText of(Difference difference) {
    RatioEstimate estimate = difference.estimate().orElseThrow();
    Interval interval = difference.interval().orElse(null);
    return interval == null
        ? new RatioText(estimate.ratio())
        : new RatioText(estimate.ratio(), interval.low(), interval.high());
  }
}
