package org.etcdbench.report.jmh;

import com.google.common.collect.Iterables;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.DriverOverhead;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.Sample;
import org.etcdbench.report.util.StatedKeys;

/**
 * A scenario as a JMH benchmark in {@code thrpt} mode. Clients map to threads, runs to forks,
 * phases and slices to iterations, and scenario keys to parameters.
 *
 * <p>Other metrics become secondary metrics. As in JMH, their score is the mean over iterations,
 * even for percentiles from few requests. Tables and {@code results.csv} instead compute
 * percentiles over all requests.
 *
 * @param name {@code etcd.} followed by the operation, or the name of a custom test
 * @param threads the clients of a closed load, 1 for an open load, or 0 if unknown
 * @param jvm the load generator's JVM
 * @param params all scenario keys except the operation
 * @param primary successful requests per second
 */
record JmhBenchmark(
    String name,
    int threads,
    JmhJvm jvm,
    JmhIterations warmup,
    JmhIterations measurement,
    SortedMap<String, String> params,
    JmhScore primary,
    SortedMap<String, JmhScore> secondary) {

  static final String MODE = "thrpt";

  /** An open load counts as one thread, because one schedule issues all its requests. */
  private static final int OPEN_THREADS = 1;

  JmhBenchmark {
    Objects.requireNonNull(name, "name is null");
    params = Collections.unmodifiableSortedMap(new TreeMap<>(params));
    secondary = Collections.unmodifiableSortedMap(new TreeMap<>(secondary));
  }

  /** The thread count of an imported closed load whose client count is unknown. */
  private static final int UNKNOWN_THREADS = 0;

  /** Converts the scenarios that measured a throughput. JMH also omits failed benchmarks. */
  static List<JmhBenchmark> of(List<ScenarioResult> rows, JmhJvm jvm) {
    return rows.stream().filter(JmhBenchmark::hasThroughput).map(row -> of(row, jvm)).toList();
  }

  private static JmhBenchmark of(ScenarioResult row, JmhJvm jvm) {
    Scenario scenario = row.scenario();
    List<List<Measured>> measured = measured(row);
    SortedMap<String, JmhScore> secondary = new TreeMap<>();
    List<List<Measured>> runs = Measured.runs(row).stream().map(List::of).toList();
    for (Metric metric : Metrics.all()) {
      List<List<Measured>> samples = metric.aggregation().perRun() ? runs : measured;
      if (!metric.equals(Metrics.QPS) && hasValues(metric, samples)) {
        if (metric.withheldBy(row.verdict())) {
          secondary.put(metric.name() + ".withheld", flag(measured));
        } else {
          secondary.put(metric.name(), score(metric, samples));
        }
      }
    }
    if (DriverOverhead.of(row).isPresent()) {
      secondary.put("latency.generator_overhead", flag(measured));
    }
    if (row.throttled()) {
      secondary.put("latency.throttled", flag(measured));
    }
    List<List<Double>> slices = slices(row);
    return new JmhBenchmark(
        name(row),
        threads(row),
        jvm,
        row.importedRow().isPresent() ? JmhIterations.NONE : JmhIterations.of(scenario.warmup()),
        row.importedRow().isPresent()
            ? JmhIterations.ONE
            : JmhIterations.measured(scenario, slices.isEmpty() ? 1 : slices.get(0).size()),
        params(row),
        primary(row),
        secondary);
  }

  private static JmhScore primary(ScenarioResult row) {
    List<List<Double>> slices = slices(row);
    return slices.isEmpty()
        ? score(Metrics.QPS, measured(row))
        : new JmhScore(unit(Metrics.QPS.unit()), slices);
  }

  static String name(ScenarioResult row) {
    return "etcd." + row.scenario().name();
  }

  /** Throughput by run and slice. Empty unless all runs have slices, to weight runs equally. */
  private static List<List<Double>> slices(ScenarioResult row) {
    List<List<Double>> slices =
        row.measuredRuns().stream()
            .flatMap(run -> Stream.ofNullable(run.measured().get(0).sliceOkPerSec()))
            .toList();
    return slices.size() == row.measuredRuns().size() ? slices : List.of();
  }

  private static boolean hasThroughput(ScenarioResult row) {
    return row.importedRow()
        .map(imported -> imported.figures().okPerSec() != null)
        .orElseGet(row::measuredAnything);
  }

  /** Measurements by run and iteration. An imported run has one iteration. */
  private static List<List<Measured>> measured(ScenarioResult row) {
    return row.importedRow().isPresent()
        ? Measured.runs(row).stream().map(List::of).toList()
        : row.measuredRuns().stream()
            .map(run -> run.measured().stream().map(Measured::of).toList())
            .toList();
  }

  private static int threads(ScenarioResult row) {
    boolean open = row.scenario().load() instanceof OpenLoad;
    return row.clients().orElse(open ? OPEN_THREADS : UNKNOWN_THREADS);
  }

  /** A mark is a secondary metric, because a parameter would rename the series. */
  private static JmhScore flag(List<List<Measured>> measured) {
    return new JmhScore(
        unit(Metric.Unit.COUNT),
        measured.stream().map(run -> Collections.nCopies(run.size(), 1.0)).toList());
  }

  /** False if the metric was not recorded or no request succeeded. */
  private static boolean hasValues(Metric metric, List<List<Measured>> measured) {
    return Iterables.any(Iterables.concat(measured), one -> !Double.isNaN(metric.of(one)));
  }

  /** The rows of the text table, which has no secondary metrics. */
  static List<JmhTable.Row> tableRows(BenchResult result) {
    return result.scenarios().stream()
        .filter(JmhBenchmark::hasThroughput)
        .map(JmhBenchmark::tableRow)
        .toList();
  }

  private static JmhTable.Row tableRow(ScenarioResult row) {
    JmhScore primary = primary(row);
    Sample pooled = primary.pooled();
    return new JmhTable.Row(
        name(row),
        params(row),
        MODE,
        pooled.size(),
        pooled.mean(),
        pooled.jmhError(),
        primary.unit());
  }

  static SortedMap<String, String> params(ScenarioResult row) {
    SortedMap<String, String> params = new TreeMap<>();
    for (ScenarioKey key : ScenarioKey.values()) {
      if (key != ScenarioKey.OPERATION) {
        StatedKeys.of(row, key).ifPresent(value -> params.put(key.label(), value));
      }
    }
    if (row.scenario().custom()) {
      Stream.of(ScenarioKey.KEY_SET, ScenarioKey.VARIANT)
          .forEach(key -> params.remove(key.label()));
      params.putAll(row.scenario().parameters());
    }
    return params;
  }

  private static JmhScore score(Metric metric, List<List<Measured>> measured) {
    ToDoubleFunction<Measured> value =
        metric.unit() == Metric.Unit.NS || metric.unit() == Metric.Unit.CPU_NS
            ? m -> metric.of(m) / Units.NS_PER_US
            : m -> metric.of(m);
    List<List<Double>> rawData =
        measured.stream()
            .map(run -> run.stream().map(m -> value.applyAsDouble(m)).toList())
            .toList();
    return new JmhScore(unit(metric.unit()), rawData);
  }

  /** Times are in microseconds, because JMH Visualizer rounds scores to whole numbers. */
  private static String unit(Metric.Unit unit) {
    return switch (unit) {
      case OPS_PER_SEC -> "ops/s";
      case NS, CPU_NS -> "us/op";
      case BYTES -> "B";
      case BYTES_PER_WRITE -> "B/op";
      case PERCENT -> "%";
      case COUNT -> "counts";
    };
  }
}
