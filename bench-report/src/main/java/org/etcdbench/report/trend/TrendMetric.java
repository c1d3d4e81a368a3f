package org.etcdbench.report.trend;

import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.etcdbench.core.result.LatencySummary;
import org.etcdbench.core.result.ScenarioSummary;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/**
 * A positive-valued metric that is available from a result summary, without loading the runs.
 *
 * @param value returns the value over all runs of a scenario; NaN without data
 */
public record TrendMetric(Metric metric, ToDoubleFunction<ScenarioSummary> value) {
  private static final List<TrendMetric> ALL =
      List.of(
          new TrendMetric(Metrics.QPS, ScenarioSummary::successesPerSec),
          latency(Metrics.LATENCY_MEAN, LatencySummary::meanNs),
          latency(Metrics.LATENCY_P50, LatencySummary::medianNs),
          latency(Metrics.LATENCY_P90, LatencySummary::percentile90Ns),
          latency(Metrics.LATENCY_P99, LatencySummary::percentile99Ns),
          latency(Metrics.LATENCY_P999, LatencySummary::percentile999Ns),
          latency(Metrics.LATENCY_MAX, LatencySummary::greatestNs),
          service(Metrics.SERVICE_MEAN, LatencySummary::meanNs),
          service(Metrics.SERVICE_P50, LatencySummary::medianNs),
          service(Metrics.SERVICE_P99, LatencySummary::percentile99Ns));

  private static final List<Metric> DEFAULTS =
      List.of(Metrics.QPS, Metrics.LATENCY_P50, Metrics.LATENCY_P99);

  public TrendMetric {
    Objects.requireNonNull(metric, "metric is null");
    Objects.requireNonNull(value, "value is null");
  }

  /** All trend metrics, starting with throughput. */
  public static List<TrendMetric> all() {
    return ALL;
  }

  /** The default metrics: throughput, median latency and p99 latency. */
  public static List<TrendMetric> defaults() {
    return ALL.stream().filter(metric -> DEFAULTS.contains(metric.metric())).toList();
  }

  /**
   * Returns the metric with this name.
   *
   * @throws IllegalArgumentException if the name is unknown
   */
  public static TrendMetric byName(String name) {
    return ALL.stream()
        .filter(metric -> metric.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unknown trend metric '"
                        + name
                        + "'; available metrics: "
                        + ALL.stream().map(TrendMetric::name).collect(Collectors.joining(", "))));
  }

  public String name() {
    return metric.name();
  }

  /** The value; empty if it is missing, withheld, not positive, or from too few requests. */
  OptionalDouble of(ScenarioSummary row) {
    double score = value.applyAsDouble(row);
    boolean usable =
        row.latency().count() >= metric.leastOk()
            && score > 0
            && Double.isFinite(score)
            && !metric.withheldBy(row.verdict());
    return usable ? OptionalDouble.of(score) : OptionalDouble.empty();
  }

  private static TrendMetric latency(Metric metric, ToDoubleFunction<LatencySummary> value) {
    return new TrendMetric(metric, row -> value.applyAsDouble(row.latency()));
  }

  private static TrendMetric service(Metric metric, ToDoubleFunction<LatencySummary> value) {
    return new TrendMetric(
        metric, row -> row.recordedService().map(value::applyAsDouble).orElse(Double.NaN));
  }
}
