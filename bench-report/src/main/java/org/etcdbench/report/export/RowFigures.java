package org.etcdbench.report.export;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.ToDoubleFunction;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.DriverOverhead;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/**
 * The figures of a scenario in CSV, JSON and JUnit output; NaN if unknown. {@link CsvFormat}
 * documents their meanings.
 */
public record RowFigures(ScenarioResult row, Measured measured) {
  /** The name of the flag for latencies that include the pauses of a CPU quota. */
  public static final String THROTTLED = "latency_throttled";

  private static final int COUNT_DIGITS = 0;
  private static final int RATE_DIGITS = 1;
  private static final int PCT_DIGITS = 2;
  private static final int MS_DIGITS = 3;

  record Figure(String name, int digits, ToDoubleFunction<RowFigures> value) {
    String text(RowFigures figures) {
      return Units.fixed(value.applyAsDouble(figures), digits);
    }
  }

  private static final List<Figure> ALL =
      List.of(
          new Figure("runs", COUNT_DIGITS, f -> f.row().runCount()),
          new Figure("requests", COUNT_DIGITS, f -> f.measured().requests() / f.row().runCount()),
          new Figure("errors", COUNT_DIGITS, RowFigures::errors),
          of("qps", RATE_DIGITS, Metrics.QPS),
          new Figure("qps_error_pct", PCT_DIGITS, f -> Metrics.QPS.errorPct95(f.row())),
          of("offered_per_sec", RATE_DIGITS, Metrics.OFFERED),
          ms("latency_mean_ms", Metrics.LATENCY_MEAN),
          ms("latency_p50_ms", Metrics.LATENCY_P50),
          ms("latency_p90_ms", Metrics.LATENCY_P90),
          ms("latency_p99_ms", Metrics.LATENCY_P99),
          ms("latency_p999_ms", Metrics.LATENCY_P999),
          ms("latency_max_ms", Metrics.LATENCY_MAX),
          ms("service_p99_ms", Metrics.SERVICE_P99),
          ms("start_delay_p999_ms", Metrics.START_DELAY_P999),
          new Figure("littles_law_pct", PCT_DIGITS, f -> f.row().littlesLawPct()),
          new Figure(
              "generator_cpu_us",
              PCT_DIGITS,
              f -> Metrics.GENERATOR_CPU.ifSupported(f.measured()) / Units.NS_PER_US),
          of("generator_busiest_thread_pct", PCT_DIGITS, Metrics.GENERATOR_BUSIEST_THREAD),
          new Figure(
              "member_cpu_us", PCT_DIGITS, f -> Metrics.CPU.of(f.measured()) / Units.NS_PER_US),
          of("member_heap_bytes", COUNT_DIGITS, Metrics.MEMORY_HEAP),
          of("member_resident_bytes", COUNT_DIGITS, Metrics.MEMORY_RESIDENT),
          of("disk_bytes_per_write", RATE_DIGITS, Metrics.BYTES_DISK),
          of("wal_bytes_per_write", RATE_DIGITS, Metrics.BYTES_WAL),
          of("peer_bytes_per_write", RATE_DIGITS, Metrics.BYTES_PEER),
          new Figure(
              "full_key_size",
              COUNT_DIGITS,
              f ->
                  f.row().fullKeySizeBytes().stream()
                      .asDoubleStream()
                      .findFirst()
                      .orElse(Double.NaN)),
          new Figure(
              "generator_overhead_pct",
              PCT_DIGITS,
              f -> DriverOverhead.of(f.row()).map(DriverOverhead::pct).orElse(Double.NaN)));

  static RowFigures of(ScenarioResult row) {
    return new RowFigures(row, Measured.of(row));
  }

  static Figure named(String name) {
    return ALL.stream().filter(figure -> figure.name().equals(name)).findFirst().orElseThrow();
  }

  /** Passes known counts to {@code counts}, and all other figures and NaN to {@code others}. */
  void forEach(BiConsumer<String, Long> counts, BiConsumer<String, Double> others) {
    for (Figure figure : ALL) {
      double value = figure.value().applyAsDouble(this);
      if (figure.digits() == COUNT_DIGITS && !Double.isNaN(value)) {
        counts.accept(figure.name(), Math.round(value));
      } else {
        others.accept(figure.name(), value);
      }
    }
  }

  /** The known figures by name, rounded. */
  Map<String, String> texts() {
    Map<String, String> texts = new LinkedHashMap<>();
    for (Figure figure : ALL) {
      String text = figure.text(this);
      if (!text.isEmpty()) {
        texts.put(figure.name(), text);
      }
    }
    if (row.throttled()) {
      texts.put(THROTTLED, "true");
    }
    return texts;
  }

  private double errors() {
    return !row.measuredAnything() ? Double.NaN : measured.errors();
  }

  private static Figure of(String name, int digits, Metric metric) {
    return new Figure(name, digits, f -> metric.ifSupported(f.measured()));
  }

  private static Figure ms(String name, Metric metric) {
    return new Figure(name, MS_DIGITS, f -> metric.ifSupported(f.measured()) / Units.NS_PER_MS);
  }
}
