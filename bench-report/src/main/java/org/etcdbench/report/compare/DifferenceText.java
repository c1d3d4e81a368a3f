package org.etcdbench.report.compare;

import java.util.Optional;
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
   * Formats the ratio for a table: prefixed with {@code maybe} if unconfirmed, followed by {@code
   * ?} with too few runs, {@code ~} if not significant, and empty if not measured.
   */
  public static String cell(Difference difference) {
    Optional<String> ratio = difference.estimate().map(of -> of(of).ratio());
    return switch (difference.shown()) {
      case DIFFERENT -> ratio.orElse("");
      case NOTHING -> difference.unconfirmed() ? "maybe " + ratio.orElseThrow() : "~";
      case TOO_FEW_RUNS -> ratio.map(text -> text + "?").orElse("");
      case NOT_MEASURED -> "";
    };
  }

  /** The interval's bounds joined by {@code between}; empty without an interval. */
  public static String interval(Difference difference, String between) {
    return difference.estimate().map(of -> of(of).interval(between)).orElse("");
  }
}
