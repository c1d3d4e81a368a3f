package org.etcdbench.report.trend;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.MetricNames;

/** The headings and cells of a trend's summary table. */
final class TrendCells {
  private TrendCells() {}

  /** The heading of the cluster size; empty if no row shows one. */
  static String membersHeading(List<TrendRow> rows) {
    return rows.stream().anyMatch(row -> !row.members().isEmpty()) ? "members" : "";
  }

  /** The name of the first row's latency metric, without a unit. */
  static Optional<String> latencyHeading(List<TrendRow> rows) {
    return rows.get(0)
        .latency()
        .filter(series -> !series.paired())
        .map(series -> MetricNames.of(series.metric()));
  }

  /** The latest latency level in milliseconds. */
  static Optional<Double> latencyMs(TrendRow row) {
    return row.latency()
        .filter(series -> !series.paired())
        .map(series -> series.latestLevel() / Units.NS_PER_MS);
  }
}
