package org.etcdbench.report.internal.view.trend;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.chart.Call;
import org.etcdbench.report.chart.TrendChart;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.common.internal.Groups;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.format.terminal.Sparkline;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Figure;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.doc.Table.Head;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.summary.TrendAnswer;
import org.etcdbench.report.summary.internal.trend.TrendFinding;
import org.etcdbench.report.trend.Trend;
import org.etcdbench.report.trend.TrendChange;
import org.etcdbench.report.trend.TrendChange.Meaning;
import org.etcdbench.report.trend.TrendPoint;
import org.etcdbench.report.trend.TrendSeries;
import org.etcdbench.report.trend.TrendSpike;

/** Shows every series of a trend: as charts in HTML, and as sparklines in text. */
final class TrendHistory {
  private static final int SPARKLINE_POINTS = 40;

  /** The limit for the table below a chart. JSON output has every point. */
  private static final int MAX_TABLE_POINTS = 100;

  private static final List<Head> HEADS =
      List.of(
          Head.text("metric"),
          Head.figures("points"),
          Head.figures("current mean"),
          Head.figures("noise"),
          Head.text("last " + SPARKLINE_POINTS + " results"));

  private TrendHistory() {}

  static Section of(Trend trend, TrendAnswer answer) {
    List<Block> text = Groups.map(trend.series(), one -> one.bed().label(), TrendHistory::table);
    Block history = new Block.Graphic(() -> charts(trend, answer), text);
    String intro =
        "Each dot is a result. Horizontal lines show the geometric mean between changes. Circled dots are outliers.";
    return new Section("series", "History by test", intro, List.of(history));
  }

  private static String label(String name, TrendSeries series) {
    return series.current() ? name : name + " (no longer measured)";
  }

  private static Block table(String bed, List<TrendSeries> series) {
    return new Table(
        bed, "", HEADS, Table.bodies(series, one -> label(one.row(), one), TrendHistory::line));
  }

  private static Table.Line line(TrendSeries series) {
    double[] values = series.points().stream().mapToDouble(TrendPoint::value).toArray();
    return Table.Line.of(
        "  " + series.metric().name(),
        Integer.toString(values.length),
        values.length == 0 ? "" : text(series.metric(), series.latestLevel()),
        Units.percent(series.latestNoisePct(), 1),
        Sparkline.of(values, SPARKLINE_POINTS));
  }

  private static List<Block> charts(Trend trend, TrendAnswer answer) {
    return Groups.map(
        trend.series(),
        series -> label(answer.nameOf(series), series),
        (name, test) -> new Block.Group(name, chartsOfTest(trend, test)));
  }

  private static List<Block> chartsOfTest(Trend trend, List<TrendSeries> test) {
    List<Figure> figures =
        test.stream()
            .map(
                one ->
                    Figure.of(
                        chart(one.metric().name(), one, changes(one)),
                        "trend-" + (trend.series().indexOf(one) + 1)))
            .toList();
    return List.of(
        new Block.Prose(test.get(0).bed().label() + "."),
        new Block.Plots(figures),
        new Block.Folded("As tables", test.stream().map(TrendHistory::points).toList()));
  }

  private static Block points(TrendSeries series) {
    int count = series.points().size();
    List<List<String>> rows =
        series.points().stream()
            .skip(Math.max(0, count - MAX_TABLE_POINTS))
            .map(point -> List.of(point.resultId(), text(series.metric(), point.value())))
            .toList();
    String name = series.metric().name();
    String note = latestOnly(MAX_TABLE_POINTS, count).strip();
    return Table.of(name, note, List.of("result", name), 1, rows);
  }

  static String latestOnly(int limit, int count) {
    return count > limit ? " Showing the latest " + limit + " of " + count + "." : "";
  }

  static String day(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
  }

  /** The chart of a finding's metric, which marks it even if only the latest result shows it. */
  static Figure figure(TrendFinding finding, String test) {
    TrendSeries series = finding.series();
    List<TrendChart.Change> changes = new ArrayList<>(changes(series));
    changes.removeIf(change -> change.at() == finding.index());
    changes.add(
        new TrendChart.Change(
            finding.index(),
            FindingTable.change(finding).text(),
            finding.worse() ? Call.WORSE : Call.BETTER));
    return new Figure(
        chart(TrendAnswer.name(series.metric()), series, changes),
        "trend-headline",
        RowWords.capitalized(test));
  }

  private static TrendChart chart(
      String title, TrendSeries series, List<TrendChart.Change> changes) {
    Metric metric = series.metric();
    Set<Integer> spikes =
        series.spikes().stream().map(TrendSpike::index).collect(Collectors.toSet());
    List<TrendChart.Score> scores = new ArrayList<>();
    for (TrendPoint point : series.points()) {
      boolean spike = spikes.contains(scores.size());
      scores.add(
          new TrendChart.Score(day(point.startedAt()), scaled(metric, point.value()), spike));
    }
    return new TrendChart(title, unit(metric), scores, segments(series), changes);
  }

  private static List<TrendChart.Segment> segments(TrendSeries series) {
    List<TrendChart.Segment> segments = new ArrayList<>();
    int first = 0;
    for (TrendChange change : series.changes()) {
      segments.add(segment(series, first, change.index() - 1));
      first = change.index();
    }
    if (first < series.points().size()) {
      segments.add(segment(series, first, series.points().size() - 1));
    }
    return segments;
  }

  private static TrendChart.Segment segment(TrendSeries series, int first, int last) {
    double mean =
        Math.exp(
            series.points().subList(first, last + 1).stream()
                .mapToDouble(point -> Math.log(scaled(series.metric(), point.value())))
                .average()
                .orElseThrow());
    return new TrendChart.Segment(first, last, mean);
  }

  private static List<TrendChart.Change> changes(TrendSeries series) {
    return series.changes().stream()
        .map(
            change ->
                new TrendChart.Change(
                    change.index(),
                    Units.signedPercent(change.changePct(), 1),
                    change.meaning() == Meaning.WORSE ? Call.WORSE : Call.BETTER))
        .toList();
  }

  /** Formats a value with its unit, precisely enough to show a change of under 1%. */
  static String text(Metric metric, double value) {
    return metric.unit() == Metric.Unit.OPS_PER_SEC
        ? Units.number(value) + "/s"
        : metric.unit().format(value);
  }

  private static Unit unit(Metric metric) {
    return switch (metric.unit()) {
      case NS, CPU_NS -> Unit.MS;
      case BYTES -> Unit.MIB;
      case BYTES_PER_WRITE -> Unit.BYTES;
      default -> Unit.PER_SEC;
    };
  }

  private static double scaled(Metric metric, double value) {
    return switch (unit(metric)) {
      case MS -> value / Units.NS_PER_MS;
      case MIB -> value / Units.BYTES_PER_MIB;
      default -> value;
    };
  }
}
