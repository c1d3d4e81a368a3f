package org.etcdbench.report.trend;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.write.Sparkline;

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
    double[] values = series.points().stream().mapToDouble(TrendPoint::score).toArray();
    return Table.Line.of(
        "  " + series.metric().name(),
        Integer.toString(values.length),
        values.length == 0 ? "" : text(series, series.latestLevel()),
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
                        TrendCharts.of(trend, one), "trend-" + (trend.series().indexOf(one) + 1)))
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
            .map(point -> cells(series, point))
            .toList();
    String name = series.metric().name();
    String note = latestOnly(MAX_TABLE_POINTS, count).strip();
    List<String> heads =
        series.paired()
            ? List.of("result", "commit", name, "95% interval")
            : List.of("result", name);
    return Table.of(name, note, heads, series.paired() ? 2 : 1, rows);
  }

  private static List<String> cells(TrendSeries series, TrendPoint point) {
    String score = text(series, point.score());
    String interval =
        point
            .pair()
            .flatMap(PairRatio::interval95)
            .map(range -> text(series, range.low()) + " to " + text(series, range.high()))
            .orElse("");
    return series.paired()
        ? List.of(point.resultId(), point.gitSha().orElse(""), score, interval)
        : List.of(point.resultId(), score);
  }

  static String latestOnly(int limit, int count) {
    return count > limit ? " Showing the latest " + limit + " of " + count + "." : "";
  }

  static String day(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
  }

  /** Formats a score with its unit, precisely enough to show a change of under 1%. */
  static String text(TrendSeries series, double score) {
    if (series.paired()) {
      return Units.signedPercent(Units.PERCENT * (score - 1), 1);
    }
    Metric.Unit unit = series.metric().unit();
    return unit == Metric.Unit.OPS_PER_SEC ? Units.number(score) + "/s" : unit.format(score);
  }
}
