package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.Spark;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.BarTable;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.metric.MetricNames;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.util.Groups;

/** The page's list of tests, each with a small line of the metric that says most about it. */
final class TrendOverview {
  private record Line(TrendRow row, TrendSeries series, Optional<TrendFinding> finding) {}

  private TrendOverview() {}

  /** One table for each metric that is drawn. The findings are ordered by urgency. */
  static Block of(List<TrendRow> rows, List<TrendFinding> findings) {
    record Heading(TestBed bed, String metric) {}
    boolean severalBeds = rows.stream().map(TrendRow::bed).distinct().count() > 1;
    List<Line> lines = rows.stream().flatMap(row -> line(row, findings).stream()).toList();
    List<BarTable> tables = new ArrayList<>();
    Groups.by(
            lines,
            line ->
                new Heading(
                    line.row().bed(),
                    TrendCharts.title(MetricNames.of(line.series().metric()), line.series())))
        .forEach(
            (heading, own) ->
                tables.add(table(severalBeds ? heading.bed().label() : "", heading.metric(), own)));
    return new Block.Bars("", tables);
  }

  /** The metric that changed, or else the first one that the load does not fix. */
  private static Optional<Line> line(TrendRow row, List<TrendFinding> findings) {
    Optional<TrendFinding> finding =
        findings.stream().filter(one -> one.row().equals(row)).findFirst();
    return finding
        .map(TrendFinding::series)
        .or(
            () ->
                row.series().stream()
                    .min(
                        Comparator.comparing((TrendSeries series) -> series.points().isEmpty())
                            .thenComparing(TrendOverview::isFixedRate)))
        .map(series -> new Line(row, series, finding));
  }

  private static boolean isFixedRate(TrendSeries series) {
    return series.metric().equals(Metrics.QPS) && series.scenario().load() instanceof OpenLoad;
  }

  private static BarTable table(String title, String metric, List<Line> lines) {
    List<TrendRow> rows = lines.stream().map(Line::row).toList();
    String latency = latencyHeading(rows).filter(name -> !name.equals(metric)).orElse("");
    List<BarTable.Entry> tests =
        Groups.map(
            lines,
            line -> RowWords.capitalized(line.row().name()),
            (name, sizes) ->
                new BarTable.Entry(
                    name, sizes.stream().map(line -> bar(line, !latency.isEmpty())).toList()));
    return new BarTable(title, membersHeading(rows), metric, latency, true, tests);
  }

  private static BarTable.Line bar(Line line, boolean withLatency) {
    TrendSeries series = line.series();
    double[] values = series.points().stream().mapToDouble(TrendPoint::score).toArray();
    double level = line.finding().map(TrendFinding::after).orElseGet(series::latestLevel);
    return new BarTable.Line(
        line.row().members(),
        values.length == 0 ? "" : Spark.svg(values),
        values.length == 0 ? "" : TrendHistory.text(series, level),
        "no usable result",
        line.finding().map(FindingTable::change).orElse(Table.Cell.EMPTY),
        withLatency ? latencyMs(line.row()).map(Units::time).orElse("") : "");
  }

  /** The heading of the cluster size; empty if no row shows one. */
  private static String membersHeading(List<TrendRow> rows) {
    return rows.stream().anyMatch(row -> !row.members().isEmpty()) ? "members" : "";
  }

  /** The name of the first row's latency metric, without a unit. */
  private static Optional<String> latencyHeading(List<TrendRow> rows) {
    return rows.get(0)
        .latency()
        .filter(series -> !series.paired())
        .map(series -> MetricNames.of(series.metric()));
  }

  /** The latest latency level in milliseconds. */
  private static Optional<Double> latencyMs(TrendRow row) {
    return row.latency()
        .filter(series -> !series.paired())
        .map(series -> series.latestLevel() / Units.NS_PER_MS);
  }
}
