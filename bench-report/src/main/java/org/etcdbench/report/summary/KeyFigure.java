package org.etcdbench.report.summary;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.summary.internal.run.CpuBoundRate;
import org.jspecify.annotations.Nullable;

/**
 * A figure of the headline: for one operation, the ratio to the base of a comparison, or the
 * throughput or latency itself if nothing is compared.
 */
public final class KeyFigure {
  private final Source source;
  private final int runs;
  private final double estimate;
  private final @Nullable LogEstimate spread;

  /**
   * The origin of a key figure.
   *
   * @param operation names the test among the key figures, such as {@code Writes}
   * @param base the row that {@code row} is divided by; null if nothing is compared
   * @param modeled whether it is estimated from CPU time instead of measured
   */
  record Source(
      String operation,
      Comparison.Group group,
      Comparison.Row row,
      Comparison.@Nullable Row base,
      Metric metric,
      boolean modeled) {}

  KeyFigure(Source source, int runs, double estimate, @Nullable LogEstimate spread) {
    this.source = source;
    this.runs = runs;
    this.estimate = estimate;
    this.spread = spread;
  }

  /** The key figures of a result. Tests that are invalid or not yet measured have none. */
  public static List<KeyFigure> of(BenchResult result) {
    Comparison comparison = Comparison.by(Comparison.mostTelling(result), result);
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

  /** The degrees of freedom of {@link #logStandardError}; 0 with one run. */
  public double degreesOfFreedom() {
    return spread == null ? 0 : spread.degreesOfFreedom();
  }

  /**
   * The part of the interval that more runs do not reduce, in percent: 0 for a measured figure, and
   * the model's error for one that is estimated from CPU time.
   */
  public double modelErrorPct() {
    return source.modeled() ? CpuBoundRate.MODEL_ERROR_PCT : 0;
  }

  /**
   * Half the width of the 95% interval in percent of the estimate, including {@link
   * #modelErrorPct}; empty with one run.
   */
  public OptionalDouble halfWidthPct() {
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
            source.modeled()),
        runs,
        estimate,
        spread);
  }

  Optional<Interval> interval95() {
    double margin = modelErrorPct() / 100;
    return spread()
        .map(known -> known.interval95(estimate))
        .map(runs -> new Interval(runs.low() * (1 - margin), runs.high() * (1 + margin)));
  }

  Optional<LogEstimate> spread() {
    return Optional.ofNullable(spread);
  }

  Source source() {
    return source;
  }
}
