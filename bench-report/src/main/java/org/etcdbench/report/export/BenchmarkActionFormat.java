package org.etcdbench.report.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ChartedTests;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.write.BenchmarkActionFile;

/**
 * Output for github-action-benchmark, which needs separate files for metrics where higher is better
 * and where lower is better. Names include every scenario key, so they are stable across results.
 *
 * <p>It has only the {@link ChartedTests}. Error counts are omitted, because the action compares
 * ratios and would alert on the first error.
 */
public final class BenchmarkActionFormat {
  private static final List<Metric> METRICS =
      Stream.concat(
              Stream.of(
                  Metrics.QPS, Metrics.LATENCY_MEAN, Metrics.LATENCY_P50, Metrics.LATENCY_P99),
              Metrics.COSTS.stream())
          .toList();

  private static final int RATE_DIGITS = 1;
  private static final int MS_DIGITS = 3;
  private static final double TEN = 10;

  private BenchmarkActionFormat() {}

  /** Writes the metrics that improve in the given direction. */
  public static void write(BenchResult result, Metric.Better better, Appendable out)
      throws IOException {
    RowLabels labels = RowLabels.ofAllKeys();
    Function<ScenarioResult, String> versions = result.etcdVersions();
    List<BenchmarkActionFile.Entry> entries = new ArrayList<>();
    for (ScenarioResult row : ChartedTests.of(result)) {
      String label = labels.of(row);
      Measured measured = Measured.of(row);
      for (Metric metric : METRICS) {
        if (metric.better() == better && Double.isFinite(metric.ifSupported(measured))) {
          entries.add(entry(label, metric, measured, row, versions.apply(row)));
        }
      }
    }
    new BenchmarkActionFile(entries).write(out);
  }

  private static BenchmarkActionFile.Entry entry(
      String label, Metric metric, Measured measured, ScenarioResult row, String etcdVersion) {
    // percentiles that are pooled over runs have no confidence interval
    double halfWidth =
        metric.aggregation() != Metric.Aggregation.QUANTILE
            ? rounded(metric, metric.halfWidth95(row))
            : Double.NaN;
    return new BenchmarkActionFile.Entry(
        label + ": " + metric.name(),
        unit(metric),
        rounded(metric, metric.ifSupported(measured)),
        Double.isFinite(halfWidth) ? "\u00b1 " + Units.fixed(halfWidth, digits(metric)) : null,
        "runs: "
            + row.runCount()
            + ", etcd: "
            + etcdVersion
            + (row.throttled() ? ", latency throttled by a CPU quota" : ""));
  }

  private static int digits(Metric metric) {
    return metric.unit() == Metric.Unit.NS ? MS_DIGITS : RATE_DIGITS;
  }

  /** Converts a value to the output unit and rounds it. */
  private static double rounded(Metric metric, double value) {
    double inUnit = metric.unit() == Metric.Unit.NS ? value / Units.NS_PER_MS : value;
    double scale = Math.pow(TEN, digits(metric));
    return Double.isFinite(inUnit) ? Math.round(inUnit * scale) / scale : inUnit;
  }

  private static String unit(Metric metric) {
    return switch (metric.unit()) {
      case OPS_PER_SEC -> "ops/s";
      case NS -> "ms";
      case PERCENT -> "%";
      case COUNT -> "requests";
      case CPU_NS -> "ns/op";
      case BYTES -> "bytes";
      case BYTES_PER_WRITE -> "bytes/op";
    };
  }
}
