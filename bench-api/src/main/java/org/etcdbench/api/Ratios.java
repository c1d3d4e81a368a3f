package org.etcdbench.api;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.MemberCost;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.stats.RatioEstimate;

/**
 * The ratios of one row to another, with intervals from their runs. Each method throws the same
 * exceptions as {@link Row}, and an {@link InconclusiveException} if there are fewer than 2 runs.
 *
 * <p>A row that has too few requests for a percentile, or did not keep up with its load, still
 * bounds the ratio. Its interval is then open on one side, so that much slower code fails an
 * assertion.
 */
public final class Ratios {
  private final Row row;
  private final Row base;

  Ratios(Row row, Row base) {
    this.row = row;
    this.base = base;
  }

  /** Returns the ratio of successful requests per second. */
  public Ratio throughput() {
    return of(Metrics.QPS);
  }

  /** Returns the ratio of median latencies. */
  public Ratio p50() {
    return of(Metrics.LATENCY_P50);
  }

  /** Returns the ratio of 99th percentile latencies. */
  public Ratio p99() {
    return of(Metrics.LATENCY_P99);
  }

  /**
   * Returns the ratio of a resource that the members used. Memory is estimated for equal amounts of
   * stored data, so its ratio can differ from that of the two {@link Row#cost} values.
   */
  public Ratio cost(MemberCost cost) {
    return of(Metrics.byName(cost.label()));
  }

  /** Returns a line each for throughput, p50 and p99, with the ratio or why there is none. */
  @Override
  public String toString() {
    return Stream.of(Metrics.QPS, Metrics.LATENCY_P50, Metrics.LATENCY_P99)
        .map(this::describe)
        .distinct()
        .collect(Collectors.joining("\n"));
  }

  private String describe(Metric metric) {
    try {
      return of(metric).toString();
    } catch (BenchException | InconclusiveException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private Ratio of(Metric metric) {
    String what = metric.name() + " of " + row.nameBeside(base) + " / " + base.nameBeside(row);
    ScenarioResult other = row.boundingFor(metric);
    Difference difference = Difference.of(metric, base.boundingFor(metric), other, true);
    if (metric.cost().isEmpty()
        && (difference.estimate().isEmpty() || row.tooSlow() || base.tooSlow())) {
      Optional<Ratio> bounded = new RatioBounds(metric, row, base).ratio(what);
      if (bounded.isPresent()) {
        return bounded.get();
      }
      row.usable();
      base.usable();
    }
    RatioEstimate estimate =
        difference
            .estimate()
            .orElseThrow(() -> new InconclusiveException(what + ": " + difference.whyNot()));
    Interval interval =
        estimate
            .interval95()
            .orElseThrow(
                () ->
                    new InconclusiveException(
                        what
                            + " requires "
                            + LogEstimate.MIN_RUNS
                            + " runs, got: "
                            + estimate.size()));
    return new Ratio(what, estimate.ratio(), interval.low(), interval.high());
  }
}
