package org.etcdbench.report.trend;

import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.LatencySummary;
import org.etcdbench.core.result.MemberCost;
import org.etcdbench.core.result.MemberCosts;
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
          service(Metrics.SERVICE_P99, LatencySummary::percentile99Ns),
          cost(Metrics.CPU, MemberCosts::get),
          cost(Metrics.MEMORY_HEAP, MemberCosts::get),
          cost(Metrics.MEMORY_RESIDENT, MemberCosts::get),
          cost(Metrics.BYTES_DISK, MemberCosts::get),
          cost(Metrics.BYTES_WAL, MemberCosts::get),
          cost(Metrics.BYTES_PEER, MemberCosts::get));

  private static final List<Metric> DEFAULTS =
      List.of(
          Metrics.QPS,
          Metrics.LATENCY_P50,
          Metrics.LATENCY_P99,
          Metrics.CPU,
          Metrics.MEMORY_RESIDENT);

  public TrendMetric {
    Objects.requireNonNull(metric, "metric is null");
    Objects.requireNonNull(value, "value is null");
  }

  /** All trend metrics, starting with throughput. */
  public static List<TrendMetric> all() {
    return ALL;
  }

  /**
   * The default metrics: throughput, median and p99 latency, members' CPU time and resident memory.
   */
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

  /**
   * Returns this metric for a series of the given rows. A faster build stores more in the same
   * time, so memory is estimated at the rows' median revision. The lowest revision would let one
   * slow result put all others out of reach. Other metrics are returned unchanged.
   */
  TrendMetric atEqualWork(Stream<ScenarioSummary> rows) {
    if (metric.cost().filter(MemberCost::memory).isEmpty()) {
      return this;
    }
    double[] revisions =
        rows.flatMap(row -> row.recordedCosts().stream())
            .mapToDouble(MemberCosts::lastRevision)
            .filter(revision -> revision > 0)
            .sorted()
            .toArray();
    double median = revisions.length == 0 ? Double.NaN : revisions[(revisions.length - 1) / 2];
    return cost(metric, (costs, memory) -> costs.memoryAt(memory, median));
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

  private static TrendMetric cost(
      Metric metric, ToDoubleBiFunction<MemberCosts, MemberCost> value) {
    MemberCost cost = metric.cost().orElseThrow();
    return new TrendMetric(
        metric,
        row -> row.recordedCosts().map(all -> value.applyAsDouble(all, cost)).orElse(Double.NaN));
  }

  private static TrendMetric service(Metric metric, ToDoubleFunction<LatencySummary> value) {
    return new TrendMetric(
        metric, row -> row.recordedService().map(value::applyAsDouble).orElse(Double.NaN));
  }
}
