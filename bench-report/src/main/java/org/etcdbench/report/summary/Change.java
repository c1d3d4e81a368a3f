package org.etcdbench.report.summary;

import java.util.Objects;
import java.util.Optional;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.util.ChangeFormat;

/**
 * The change of a figure relative to the baseline.
 *
 * @param ratio figure ÷ baseline; NaN if unknown
 * @param low lower bound of the ratio's interval, which has at least 95% confidence and contains 1
 *     unless the change is significant; NaN with too few runs
 * @param high upper bound of that interval
 * @param beyondNoise whether the change has too few runs for a test, but is too large to be noise
 */
public record Change(Kind kind, double ratio, double low, double high, boolean beyondNoise) {

  /** The value for the baseline itself, and for a figure without a baseline. */
  public static final Change NONE = new Change(Kind.UNKNOWN, Double.NaN, Double.NaN, Double.NaN);

  /** Changes within this factor in either direction are negligible. */
  private static final double TOLERANCE = 1.05;

  /**
   * Single runs usually differ in throughput or mean latency by less than a third. Their
   * percentiles can differ by any factor.
   */
  private static final double MAX_NOISE_FACTOR = 3;

  public Change {
    Objects.requireNonNull(kind, "kind is null");
  }

  public Change(Kind kind, double ratio, double low, double high) {
    this(kind, ratio, low, high, false);
  }

  /** A change with too few runs for an interval. */
  static Change preliminary(Metric metric, double ratio) {
    boolean beyondNoise =
        (metric.equals(Metrics.QPS) || metric.equals(Metrics.LATENCY_MEAN))
            && Math.max(ratio, 1 / ratio) >= MAX_NOISE_FACTOR;
    return new Change(Kind.PRELIMINARY, ratio, Double.NaN, Double.NaN, beyondNoise);
  }

  /** The statistical classification of a change. */
  public enum Kind {
    /** Significantly better. */
    BETTER,
    /** Significantly worse. */
    WORSE,
    /** Not significant, and at most 5%. */
    SAME,
    /** Not significant, but it may be larger than 5%. */
    UNCLEAR,
    /** There are too few runs to test for significance. */
    PRELIMINARY,
    /** There is nothing to compare. */
    UNKNOWN
  }

  /** Converts a difference whose significance is already adjusted for multiple comparisons. */
  public static Change of(Difference difference) {
    return difference.estimate().map(estimate -> of(difference, estimate)).orElse(NONE);
  }

  private static Change of(Difference difference, RatioEstimate estimate) {
    // an interval from a single run omits the variation between runs, so it is too narrow
    boolean enough = !difference.has(RatioEstimate.Design.WITHIN_RUN);
    Interval interval = enough ? difference.interval().orElse(null) : null;
    if (interval == null) {
      return preliminary(difference.metric(), estimate.ratio());
    }
    boolean significant = difference.shown() == Difference.Shown.DIFFERENT;
    return of(difference.metric(), estimate.ratio(), interval, significant);
  }

  static Change of(Metric metric, double ratio, Interval interval, boolean significant) {
    Kind kind =
        significant
            ? good(metric, ratio) ? Kind.BETTER : Kind.WORSE
            : interval.inside(1 / TOLERANCE, TOLERANCE) ? Kind.SAME : Kind.UNCLEAR;
    return new Change(kind, ratio, interval.low(), interval.high());
  }

  static boolean good(Metric metric, double ratio) {
    return ratio > 1 == (metric.better() == Metric.Better.HIGHER);
  }

  public boolean significant() {
    return kind == Kind.BETTER || kind == Kind.WORSE;
  }

  /** Whether {@link #text} is a number, which a reader may want to check. */
  public boolean printedAsNumber() {
    return kind != Kind.SAME && kind != Kind.UNKNOWN;
  }

  /** Whether {@link #text} has the mark of possible noise. */
  public boolean mayBeNoise() {
    return printedAsNumber() && !significant() && !beyondNoise;
  }

  /**
   * Formats the change, such as {@code -52%}, {@code -4%?} if it may be noise, or {@code same};
   * empty if it is unknown.
   */
  public String text() {
    return switch (kind) {
      case BETTER, WORSE, UNCLEAR, PRELIMINARY ->
          ChangeFormat.marked(format().change(), !mayBeNoise());
      case SAME -> "same";
      case UNKNOWN -> "";
    };
  }

  ChangeFormat format() {
    return new ChangeFormat(ratio, low, high);
  }

  Optional<Interval> interval95() {
    return Double.isFinite(low) && Double.isFinite(high)
        ? Optional.of(new Interval(low, high))
        : Optional.empty();
  }

  /** Formats the interval, such as {@code -55% to -48%}; empty if it is unknown. */
  public String interval() {
    return format().interval();
  }
}
