package org.etcdbench.report.summary;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.DefaultComparison;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.LogEstimate;
import org.jspecify.annotations.Nullable;

/**
 * A figure of the headline: for one operation, the ratio to the base of a comparison, or the
 * throughput or latency itself if nothing is compared.
 */
public final class KeyFigure {
  private static final double Z_95 = 1.96;

  private final Source source;
  private final int runs;
  private final double estimate;
  private final @Nullable LogEstimate spread;

  /**
   * The origin of a key figure.
   *
   * @param operation names the test among the key figures, such as {@code Writes}
   * @param base the row that {@code row} is divided by; null if nothing is compared
   * @param fromCpuTime null if the figure is measured
   */
  record Source(
      String operation,
      Comparison.Group group,
      Comparison.Row row,
      Comparison.@Nullable Row base,
      Metric metric,
      SizeEstimates.@Nullable Estimate fromCpuTime) {

    boolean modeled() {
      return fromCpuTime != null;
    }

    @Nullable CpuTimeMethod method() {
      return fromCpuTime == null ? null : fromCpuTime.method();
    }
  }

  KeyFigure(Source source, int runs, double estimate, @Nullable LogEstimate spread) {
    this.source = source;
    this.runs = runs;
    this.estimate = estimate;
    this.spread = spread;
  }

  /**
   * The key figures of a result. A test that is invalid or not yet measured has none, unless extra
   * runs give an estimate for it.
   */
  public static List<KeyFigure> of(BenchResult result) {
    Comparison comparison = DefaultComparison.of(result);
    return new KeyFigures(List.of(result), comparison).all();
  }

  /** Such as {@code Writes, 7 vs 3}; unique within a result. */
  public String name() {
    Comparison.Row base = source.base();
    return source.operation()
        + (base == null ? "" : ", " + source.row().value() + " vs " + base.value());
  }

  /** The number of runs; for a ratio, the smaller number of its two sides. */
  public int runs() {
    return runs;
  }

  /** The ratio, or else requests per second or a latency in nanoseconds. */
  public double estimate() {
    return estimate;
  }

  /** The standard error of the estimate's natural logarithm; empty with one run. */
  public OptionalDouble logStandardError() {
    return spread == null ? OptionalDouble.empty() : OptionalDouble.of(spread.standardError());
  }

  /**
   * The part of the interval that more runs do not reduce, in percent: 0 for a measured figure, and
   * the model's error for one that is estimated from CPU time. It combines with the variation
   * between runs as a root sum of squares.
   */
  public double modelErrorPct() {
    double factor = Math.exp(Z_95 * methodLogError());
    Interval relative = withBias(new Interval(1 / factor, factor));
    return 100 * (relative.high() - relative.low()) / 2;
  }

  /** Extends an interval to the side on which the method's bias would put the true ratio. */
  private Interval withBias(Interval interval) {
    CpuTimeMethod method = source.method();
    Comparison.Row base = source.base();
    if (method == null || base == null) {
      return interval;
    }
    double bias = method.bias(base.result().scenario(), source.row().result().scenario());
    return new Interval(interval.low() / Math.max(bias, 1), interval.high() / Math.min(bias, 1));
  }

  private double methodLogError() {
    CpuTimeMethod method = source.method();
    return method == null ? 0 : method.logError(source.row().result());
  }

  /**
   * Half the width of the 95% interval in percent of the estimate, including {@link
   * #modelErrorPct}; empty with one run.
   */
  public OptionalDouble halfWidthPct() {
    if (spread != null && source.base() == null && source.metric().equals(Metrics.QPS)) {
      // tables and exports show this margin for the same figure
      return OptionalDouble.of(Metrics.QPS.errorPct95(source.row().result()));
    }
    return interval95().stream()
        .mapToDouble(interval -> 100 * (interval.high() - interval.low()) / 2 / estimate)
        .findFirst();
  }

  KeyFigure named(String operation) {
    return new KeyFigure(
        new Source(
            operation,
            source.group(),
            source.row(),
            source.base(),
            source.metric(),
            source.fromCpuTime()),
        runs,
        estimate,
        spread);
  }

  Optional<Interval> interval95() {
    return spread().map(known -> withBias(known.interval95(estimate)));
  }

  /** See {@link LogEstimate#interval}. The figure must have more than one run. */
  Interval interval(double adjustedP) {
    return withBias(spread().orElseThrow().interval(estimate, adjustedP));
  }

  /** The uncertainty from the runs and from the method together. */
  Optional<LogEstimate> spread() {
    return Optional.ofNullable(spread).map(runs -> runs.withError(methodLogError()));
  }

  Source source() {
    return source;
  }
}
