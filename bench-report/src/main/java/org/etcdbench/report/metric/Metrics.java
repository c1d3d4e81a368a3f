package org.etcdbench.report.metric;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.etcdbench.core.result.LatencySummary;
import org.etcdbench.core.result.MemberCost;
import org.etcdbench.core.result.ScenarioSummary;
import org.etcdbench.report.metric.Metric.Aggregation;
import org.etcdbench.report.metric.Metric.Better;
import org.etcdbench.report.metric.Metric.Unit;
import org.jspecify.annotations.Nullable;

/** All metrics. Latency always means response time. */
public final class Metrics {

  /** A quantile is supported if at least this many requests lie beyond it: N(1 − p) ≥ 10. */
  public static final int LEAST_BEYOND_QUANTILE = 10;

  /** In the order of declaration. */
  private static final List<Metric> ALL = new ArrayList<>();

  private static final Times RESPONSE =
      new Times("latency", "latency", Measured::response, row -> Optional.of(row.latency()));
  private static final Times SERVICE =
      new Times("service", "service time", Measured::service, ScenarioSummary::recordedService);
  private static final Times START_DELAY =
      new Times("start_delay", "start delay", Measured::startDelay, null);

  /** Successful requests per second. */
  public static final Metric QPS =
      declare(
          new Metric(
              "qps",
              Unit.OPS_PER_SEC,
              Better.HIGHER,
              0,
              new WeightedMean(Measured::okPerSec, Measured::windowNs),
              "throughput",
              Aggregation.MEAN,
              ScenarioSummary::successesPerSec));

  /** Requests per second that the schedule of an open load asked for. */
  public static final Metric OFFERED =
      declare(
          new Metric(
              "offered",
              Unit.OPS_PER_SEC,
              Better.NEITHER,
              0,
              new WeightedMean(Measured::offeredPerSec, Measured::windowNs),
              "offered load",
              Aggregation.MEAN,
              null));

  /** Mean response time of successes. */
  public static final Metric LATENCY_MEAN = declare(RESPONSE.mean());

  /** Median response time of successes. */
  public static final Metric LATENCY_P50 =
      declare(RESPONSE.quantile("p50", 500, LatencySummary::medianNs));

  /** 90th percentile of the response time of successes. */
  public static final Metric LATENCY_P90 =
      declare(RESPONSE.quantile("p90", 900, LatencySummary::percentile90Ns));

  /** 99th percentile of the response time of successes. */
  public static final Metric LATENCY_P99 =
      declare(RESPONSE.quantile("p99", 990, LatencySummary::percentile99Ns));

  /** 99.9th percentile of the response time of successes. */
  public static final Metric LATENCY_P999 =
      declare(RESPONSE.quantile("p99.9", 999, LatencySummary::percentile999Ns));

  /** Greatest response time of a success. */
  public static final Metric LATENCY_MAX = declare(RESPONSE.max());

  /** Mean service time of successes. */
  public static final Metric SERVICE_MEAN = declare(SERVICE.mean());

  /** Median service time of successes. */
  public static final Metric SERVICE_P50 =
      declare(SERVICE.quantile("p50", 500, LatencySummary::medianNs));

  /** 99th percentile of the service time of successes. */
  public static final Metric SERVICE_P99 =
      declare(SERVICE.quantile("p99", 990, LatencySummary::percentile99Ns));

  /** 99.9th percentile of the start delay of successful requests. */
  public static final Metric START_DELAY_P999 =
      declare(START_DELAY.quantile("p99.9", 999, LatencySummary::percentile999Ns));

  /** Maximum start delay of a successful request. */
  public static final Metric START_DELAY_MAX = declare(START_DELAY.max());

  /** CPU time of the generator for each request. */
  public static final Metric GENERATOR_CPU =
      declare(
          new Metric(
              "generator.cpu",
              Unit.NS,
              Better.LOWER,
              0,
              Measured::generatorCpuNs,
              "CPU time of the generator",
              Aggregation.MEAN,
              null));

  /** Share of the time that the busiest thread of the generator ran on a CPU. */
  public static final Metric GENERATOR_BUSIEST_THREAD =
      declare(
          new Metric(
              "generator.busiest_thread",
              Unit.PERCENT,
              Better.LOWER,
              0,
              Measured::busiestThreadPct,
              "busiest thread of the generator",
              Aggregation.MEAN,
              null));

  /** Requests that did not succeed. */
  public static final Metric ERRORS =
      declare(
          new Metric(
              "errors",
              Unit.COUNT,
              Better.LOWER,
              0,
              Measured::errors,
              "errors",
              Aggregation.SUM,
              null));

  /** CPU time of all members for each request. */
  public static final Metric CPU = declare(cost(MemberCost.CPU, Unit.CPU_NS, "CPU time"));

  /** Peak memory of the Go runtime in the largest member. */
  public static final Metric MEMORY_HEAP = declare(cost(MemberCost.HEAP, Unit.BYTES, "heap"));

  /** Peak resident memory of the largest member. */
  public static final Metric MEMORY_RESIDENT =
      declare(cost(MemberCost.RESIDENT, Unit.BYTES, "resident memory"));

  /** Bytes that all members wrote to their disks for each write. */
  public static final Metric BYTES_DISK =
      declare(cost(MemberCost.DISK_BYTES, Unit.BYTES_PER_WRITE, "disk output"));

  /** Bytes that all members appended to their write-ahead logs for each write. */
  public static final Metric BYTES_WAL =
      declare(cost(MemberCost.WAL_BYTES, Unit.BYTES_PER_WRITE, "WAL size"));

  /** Bytes that all members sent to their peers for each write. */
  public static final Metric BYTES_PEER =
      declare(cost(MemberCost.PEER_BYTES, Unit.BYTES_PER_WRITE, "peer traffic"));

  /** The resources that managed members use. */
  public static final List<Metric> COSTS =
      ALL.stream().filter(metric -> metric.cost().isPresent()).toList();

  private Metrics() {}

  /** All metrics, throughput first. */
  public static List<Metric> all() {
    return Collections.unmodifiableList(ALL);
  }

  /**
   * Looks up a metric by name.
   *
   * @throws IllegalArgumentException if the name is unknown; the message lists the valid names
   */
  public static Metric byName(String name) {
    return ALL.stream()
        .filter(metric -> metric.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unknown metric '"
                        + name
                        + "'; available metrics: "
                        + ALL.stream().map(Metric::name).collect(Collectors.joining(", "))));
  }

  private static Metric declare(Metric metric) {
    ALL.add(metric);
    return metric;
  }

  private static Metric cost(MemberCost cost, Unit unit, String title) {
    return new Metric(
        cost.label(),
        unit,
        Better.LOWER,
        0,
        measured -> measured.meanOfRuns(run -> run.all().get(cost)),
        title,
        cost.memory() ? Aggregation.MEAN_OF_PEAKS : Aggregation.MEAN_OF_RUNS,
        row -> row.recordedCosts().map(costs -> costs.get(cost)).orElse(Double.NaN));
  }

  /**
   * A time that is recorded for every request, and whose statistics are metrics.
   *
   * @param summarized null if the time is not followed from result to result
   */
  private record Times(
      String name,
      String title,
      Function<Measured, TimeDistribution> measured,
      @Nullable Function<ScenarioSummary, Optional<LatencySummary>> summarized) {

    Metric mean() {
      WeightedMean mean =
          new WeightedMean(all -> measured.apply(all).meanNs(), all -> measured.apply(all).count());
      return metric("mean", Aggregation.MEAN, 1, mean, LatencySummary::meanNs);
    }

    Metric max() {
      return metric(
          "max",
          Aggregation.MAX,
          1,
          all -> measured.apply(all).maxNs(),
          LatencySummary::greatestNs);
    }

    Metric quantile(String statistic, int permille, ToDoubleFunction<LatencySummary> ofSummary) {
      Percentile percentile = new Percentile(measured, permille);
      return metric(statistic, Aggregation.QUANTILE, percentile.leastOk(), percentile, ofSummary);
    }

    private Metric metric(
        String statistic,
        Aggregation aggregation,
        int leastOk,
        ToDoubleFunction<Measured> value,
        ToDoubleFunction<LatencySummary> ofSummary) {
      Function<ScenarioSummary, Optional<LatencySummary>> summary = summarized;
      return new Metric(
          name + "." + statistic,
          Unit.NS,
          Better.LOWER,
          leastOk,
          value,
          statistic + " " + title,
          aggregation,
          summary == null
              ? null
              : row -> summary.apply(row).map(ofSummary::applyAsDouble).orElse(Double.NaN));
    }
  }
}
