package org.etcdbench.report.internal.view.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.etcdbench.core.internal.Median;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.report.chart.Point;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.doc.Table.Head;

/** Presents the data and events of the time charts as tables. */
final class TimeTables {
  private static final List<SeriesColumn> COLUMNS =
      List.of(SeriesColumn.OK_PER_SEC, SeriesColumn.P50_MS, SeriesColumn.P99_MS);

  private TimeTables() {}

  /** Each run's minimum, median and maximum per-second values, grouped by row name. */
  static Table runs(Map<String, Timeline> rows) {
    List<Head> heads = new ArrayList<>();
    heads.add(Head.text("run"));
    heads.add(Head.figures("seconds"));
    for (String what : List.of("requests/s", "p50 (ms)", "p99 (ms)")) {
      heads.add(Head.figures(what + " min"));
      heads.add(Head.figures("median"));
      heads.add(Head.figures("max"));
    }
    List<Table.Body> bodies = new ArrayList<>();
    rows.forEach((name, timeline) -> bodies.add(new Table.Body(name, lines(timeline))));
    return new Table("Per-second statistics by run", "", heads, bodies);
  }

  private static List<Table.Line> lines(Timeline timeline) {
    List<Table.Line> lines = new ArrayList<>();
    int[] digits = COLUMNS.stream().mapToInt(column -> digits(timeline, column)).toArray();
    for (Timeline.Part part : timeline.parts()) {
      List<String> cells = new ArrayList<>();
      cells.add("" + seconds(part, SeriesColumn.OK_PER_SEC).length);
      for (int i = 0; i < digits.length; i++) {
        int places = digits[i];
        shown(part, COLUMNS.get(i)).forEach(value -> cells.add(Units.fixed(value, places)));
      }
      lines.add(Table.Line.of("" + part.run(), cells.toArray(String[]::new)));
    }
    return lines;
  }

  private static int digits(Timeline timeline, SeriesColumn column) {
    return column == SeriesColumn.OK_PER_SEC
        ? 0
        : Units.decimalsForMs(
            timeline.parts().stream().flatMapToDouble(part -> shown(part, column)).toArray());
  }

  /** The minimum, median and maximum; NaN without data. */
  private static DoubleStream shown(Timeline.Part part, SeriesColumn column) {
    double[] ascending = seconds(part, column);
    int last = ascending.length - 1;
    return last < 0
        ? DoubleStream.of(Double.NaN, Double.NaN, Double.NaN)
        : DoubleStream.of(ascending[0], Median.upper(ascending), ascending[last]);
  }

  /** One run's per-second values of a column, sorted ascending. */
  private static double[] seconds(Timeline.Part part, SeriesColumn column) {
    return TimeLines.exact(part, SeriesPoint.LOAD, column).stream()
        .mapToDouble(Point::y)
        .filter(Double::isFinite)
        .sorted()
        .toArray();
  }

  /** The marked events, grouped by row name; empty if there are none. */
  static Optional<Table> events(Map<String, TimeEvents.Found> rows) {
    List<Table.Body> bodies = new ArrayList<>();
    List<String> left = new ArrayList<>();
    rows.forEach(
        (name, found) -> {
          List<Table.Line> lines = found.drawn().stream().map(TimeTables::line).toList();
          if (!lines.isEmpty()) {
            bodies.add(new Table.Body(name, lines));
          }
          left(found).ifPresent(text -> left.add(name + ": " + text));
        });
    List<Head> heads =
        List.of(
            Head.text("event"),
            Head.figures("time (s)"),
            Head.figures("run"),
            Head.text("details"));
    String note = left.isEmpty() ? "" : "Not shown: " + String.join("; ", left) + ".";
    return bodies.isEmpty()
        ? Optional.empty()
        : Optional.of(new Table("Events during the runs", note, heads, bodies));
  }

  private static Table.Line line(TimeEvents.Marked marked) {
    return Table.Line.of(
        marked.event().kind(),
        Units.fixed(marked.event().atSec(), 1),
        "" + marked.run(),
        marked.event().text());
  }

  /** Counts the omitted events by kind; empty if none was omitted. */
  static Optional<String> left(TimeEvents.Found found) {
    return found.left().isEmpty()
        ? Optional.empty()
        : Optional.of(
            found.left().entrySet().stream()
                .map(
                    kind -> Units.count(kind.getValue(), "more event") + " (" + kind.getKey() + ")")
                .collect(Collectors.joining(", ")));
  }
}
