package org.etcdbench.report.trend;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.MemberCost;
import org.etcdbench.core.result.MemberCosts;
import org.etcdbench.core.result.ScenarioSummary;
import org.etcdbench.core.util.Median;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/**
 * A positive-valued metric that is available from a result summary, without loading the runs.
 *
 * @param value returns the value over all runs of a scenario; NaN without data
 */
public record TrendMetric(Metric metric, ToDoubleFunction<ScenarioSummary> value) {
  private static final List<TrendMetric> ALL =
      Metrics.all().stream()
          .flatMap(
              metric ->
                  Stream.ofNullable(metric.summaryValue())
                      .map(value -> new TrendMetric(metric, value)))
          .toList();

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
    Optional<MemberCost> memory = metric.cost().filter(MemberCost::memory);
    if (memory.isEmpty()) {
      return this;
    }
    double[] revisions =
        rows.flatMap(row -> row.recordedCosts().stream())
            .mapToDouble(MemberCosts::lastRevision)
            .filter(revision -> revision > 0)
            .toArray();
    double median = Median.lower(revisions);
    return new TrendMetric(
        metric,
        row ->
            row.recordedCosts()
                .map(costs -> costs.memoryAt(memory.get(), median))
                .orElse(Double.NaN));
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
}
