package org.etcdbench.report.view.detail;

import static org.etcdbench.core.util.Units.PERCENT;
import static org.etcdbench.report.metric.Metrics.SERVICE_P99;
import static org.etcdbench.report.metric.Metrics.START_DELAY_MAX;
import static org.etcdbench.report.metric.Metrics.START_DELAY_P999;
import static org.etcdbench.report.view.detail.RowColumn.Place.ALL;
import static org.etcdbench.report.view.detail.RowColumn.Place.COMPARED;
import static org.etcdbench.report.view.detail.RowColumn.Place.PAGE;

import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.result.ServerCount;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/** Columns for the load generator's resource usage and its share of the response time. */
final class GeneratorColumns {
  /** The components of response time: service time and send delay. */
  static final List<RowColumn> TIMES =
      List.of(
          of("service p99", "ms", 3, COMPARED, ms(SERVICE_P99), "time from send to response"),
          of(
              "delay p99.9",
              "ms",
              3,
              ALL,
              ms(START_DELAY_P999),
              "time from scheduled to actual send"),
          of("delay max", "ms", 3, ALL, ms(START_DELAY_MAX), "longest send delay"));

  /** Applies only to open loads, whose requests can wait for the in-flight limit. */
  static final RowColumn WAITED =
      of(
          "waited",
          "%",
          1,
          ALL,
          GeneratorColumns::waitedPct,
          "requests delayed by the in-flight limit");

  /** The generator's CPU usage, pauses and request count check. */
  static final List<RowColumn> COST =
      List.of(
          of(
              "CPU/req",
              "\u00b5s",
              1,
              COMPARED,
              GeneratorColumns::cpuUs,
              "generator CPU time per request"),
          of(
              "top thread",
              "%",
              0,
              ALL,
              GeneratorColumns::busiestPct,
              "CPU usage of the busiest thread"),
          of(
              "GC",
              "%",
              2,
              PAGE,
              max(GeneratorPauses::gcPct),
              "time spent in garbage collection, in the worst run"),
          of(
              "paused",
              "%",
              2,
              PAGE,
              max(GeneratorPauses::hiccupPct),
              "time the generator was paused, in the worst run"),
          of(
              "longest pause",
              "ms",
              1,
              PAGE,
              max(GeneratorColumns::longestMs),
              "maximum across all runs"),
          of(
              "server count",
              "%",
              2,
              PAGE,
              GeneratorColumns::countedPct,
              "requests counted by the members, as a share of those sent"));

  private GeneratorColumns() {}

  private static RowColumn of(
      String name,
      String unit,
      int digits,
      RowColumn.Place place,
      ToDoubleFunction<Row> value,
      String meaning) {
    return new RowColumn(name, unit, meaning, digits, place, value);
  }

  private static ToDoubleFunction<Row> ms(Metric metric) {
    return row -> row.ms(metric);
  }

  private static double cpuUs(Row row) {
    return row.value(Metrics.GENERATOR_CPU) / Units.NS_PER_US;
  }

  private static double busiestPct(Row row) {
    return row.value(Metrics.GENERATOR_BUSIEST_THREAD);
  }

  private static double waitedPct(Row row) {
    return row.measured()
        .schedule()
        .filter(schedule -> schedule.due() > 0)
        .map((ScheduleResult schedule) -> PERCENT * schedule.waited() / schedule.due())
        .orElse(Double.NaN);
  }

  private static double longestMs(GeneratorPauses pauses) {
    return pauses.longestNs() / Units.NS_PER_MS;
  }

  private static ToDoubleFunction<Row> max(ToDoubleFunction<GeneratorPauses> of) {
    return row ->
        observed(row, seen -> seen.generatorPauses().stream())
            .mapToDouble(of)
            .filter(value -> !Double.isNaN(value))
            .max()
            .orElse(Double.NaN);
  }

  private static <T> Stream<T> observed(Row row, Function<Observations, Stream<T>> of) {
    return row.result().measuredRuns().stream()
        .map(RunResult::observations)
        .flatMap(seen -> seen.stream())
        .flatMap(of);
  }

  /** The members' request count as a percentage of the generator's, across all runs. */
  private static double countedPct(Row row) {
    List<ServerCount> counts = observed(row, seen -> seen.countedByServer().stream()).toList();
    long client = counts.stream().mapToLong(ServerCount::client).sum();
    long server = counts.stream().mapToLong(ServerCount::server).sum();
    return client == 0 ? Double.NaN : PERCENT * server / client;
  }
}
