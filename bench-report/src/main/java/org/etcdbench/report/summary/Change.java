package org.etcdbench.report.summary;

import java.util.Objects;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.RatioEstimate;

/**
 * How a figure differs from that of the base.
 *
 * @param kind what it comes to
 * @param ratio figure ÷ base; NaN where there is none
 * @param low lower end of its 95% confidence interval; NaN where too few runs allow none
 * @param high upper end of it
 */
public record Change(Kind kind, double ratio, double low, double high) {

  /** Of what is the base itself, or has none. */
  public static final Change NONE = new Change(Kind.UNKNOWN, Double.NaN, Double.NaN, Double.NaN);

  /** What is within this factor either way hardly matters. */
  private static final double TOLERANCE = 1.05;

  public Change {
    Objects.requireNonNull(kind, "kind is null");
  }

  /** What a change comes to. */
  public enum Kind {
    /** Significantly better. */
    BETTER,
    /** Significantly worse. */
    WORSE,
    /** Not significant, and 5% at the most. */
    SAME,
    /** Not significant, but it may be larger than 5%, or its interval excludes a ratio of 1. */
    UNCLEAR,
    /** There are too few runs to tell. */
    PRELIMINARY,
    /** There is nothing to compare. */
    UNKNOWN
  }

  /** Of a difference that was judged together with all others. */
  public static Change of(Difference difference) {
    return difference.estimate().map(estimate -> of(difference, estimate)).orElse(NONE);
  }

  private static Change of(Difference difference, RatioEstimate estimate) {
    // parts of one run do not say how runs differ, so their interval would promise too much
    boolean enough = !difference.has(RatioEstimate.Design.WITHIN_RUN);
    Interval interval = enough ? estimate.interval95().orElse(null) : null;
    if (interval == null) {
      return new Change(Kind.PRELIMINARY, estimate.ratio(), Double.NaN, Double.NaN);
    }
    boolean significant = difference.shown() == Difference.Shown.DIFFERENT;
    return of(difference.metric(), estimate.ratio(), interval, significant);
  }

  static Change of(Metric metric, double ratio, Interval interval, boolean significant) {
    Kind kind =
        significant
            ? good(metric, ratio) ? Kind.BETTER : Kind.WORSE
            : interval.contains(1) && interval.inside(1 / TOLERANCE, TOLERANCE)
                ? Kind.SAME
                : Kind.UNCLEAR;
    return new Change(kind, ratio, interval.low(), interval.high());
  }

  private static boolean good(Metric metric, double ratio) {
    return ratio > 1 == (metric.better() == Metric.Better.HIGHER);
  }

  /** Whether it is larger than chance explains. */
  public boolean significant() {
    return kind == Kind.BETTER || kind == Kind.WORSE;
  }

  /** Whether {@link #text} is a number, which a reader may want to check. */
  public boolean printedAsNumber() {
    return significant() || unconfirmed() || kind == Kind.PRELIMINARY;
  }

  /** See {@link Difference#unconfirmed}. */
  boolean unconfirmed() {
    return kind == Kind.UNCLEAR && (low > 1 || high < 1);
  }

  /**
   * Such as {@code -52%}, {@code maybe -4%}, {@code no change}, {@code unclear}; empty where there
   * is none.
   */
  public String text() {
    return switch (kind) {
      case BETTER, WORSE, PRELIMINARY -> Units.change(ratio);
      case SAME -> "no change";
      case UNCLEAR -> unconfirmed() ? "maybe " + Units.change(ratio) : "unclear";
      case UNKNOWN -> "";
    };
  }

  /** Such as {@code -55% to -48%}; empty where there is none. */
  public String interval() {
    return Double.isFinite(low) && Double.isFinite(high)
        ? Units.change(low) + " to " + Units.change(high)
        : "";
  }
}
