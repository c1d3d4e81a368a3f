package org.etcdbench.report.table;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.common.internal.ChangeFormat;
import org.etcdbench.report.summary.TrendAnswer;
import org.etcdbench.report.summary.TrendRow;
import org.etcdbench.report.trend.TrendChange;
import org.etcdbench.report.trend.TrendPoint;

/** The headings and cells of a trend's summary table. */
public final class TrendCells {
  private TrendCells() {}

  /** The heading of the cluster size; empty if no row shows one. */
  public static String membersHeading(List<TrendRow> rows) {
    return rows.stream().anyMatch(row -> !row.members().isEmpty()) ? "members" : "";
  }

  /** The name of the first row's latency metric, without a unit. */
  public static Optional<String> latencyHeading(List<TrendRow> rows) {
    return rows.get(0)
        .latency()
        .filter(series -> !series.paired())
        .map(series -> TrendAnswer.name(series.metric()));
  }

  /** The latest throughput level; empty if the row has none. */
  public static String throughput(TrendRow row) {
    return row.throughput()
        .filter(series -> !series.paired())
        .map(series -> Units.number(series.latestLevel()))
        .orElse("");
  }

  /** The latest latency level in milliseconds. */
  public static Optional<Double> latencyMs(TrendRow row) {
    return row.latency()
        .filter(series -> !series.paired())
        .map(series -> series.latestLevel() / Units.NS_PER_MS);
  }

  /** The size of a change, followed by {@code ?} while it awaits confirmation. */
  public static String change(TrendChange change) {
    return ChangeFormat.marked(Units.change(change.after() / change.before()), !change.waits());
  }

  /** The values for the sparkline: throughput if the row has it, otherwise latency. */
  public static double[] history(TrendRow row) {
    return row.throughput().or(row::latency).stream()
        .flatMap(series -> series.points().stream())
        .mapToDouble(TrendPoint::score)
        .toArray();
  }
}
