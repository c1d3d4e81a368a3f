package org.etcdbench.report.compare;

import org.etcdbench.report.common.internal.ChangeFormat;
import org.etcdbench.report.compare.Difference.Shown;
import org.etcdbench.report.digits.RatioText;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.RatioEstimate;

/** Formats a difference consistently for all reports. */
public final class DifferenceText {
  private DifferenceText() {}

  /** The estimate, with its interval if there is one. */
  public static RatioText of(RatioEstimate estimate) {
    Interval interval = estimate.interval();
    return interval == null
        ? new RatioText(estimate.ratio())
        : new RatioText(estimate.ratio(), interval.low(), interval.high());
  }

  /**
   * Formats the ratio for a table, followed by {@code ?} if it may be noise; empty if it was not
   * measured.
   */
  public static String cell(Difference difference) {
    return difference
        .estimate()
        .map(of -> ChangeFormat.marked(of(of).ratio(), difference.shown() == Shown.DIFFERENT))
        .orElse("");
  }

  /** The interval's bounds joined by {@code between}; empty without an interval. */
  public static String interval(Difference difference, String between) {
    return difference.estimate().map(of -> of(of).interval(between)).orElse("");
  }
}
