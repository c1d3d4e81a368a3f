package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Head;

/** Presents the data and events of the time charts as tables. */
final class TimeTables {
  private TimeTables() {}

  /** Each run's minimum, median and maximum per-second values, grouped by row name. */
  static Table runs(Map<String, RunSpreads> rows) {
    List<Head> heads = new ArrayList<>();
    heads.add(Head.text("run"));
    heads.add(Head.figures("seconds"));
    for (String what : List.of("requests/s", "p50 (ms)", "p99 (ms)")) {
      heads.add(Head.figures(what + " min"));
      heads.add(Head.figures("median"));
      heads.add(Head.figures("max"));
    }
    List<Table.Body> bodies = new ArrayList<>();
    rows.forEach((name, spreads) -> bodies.add(new Table.Body(name, lines(spreads))));
    return new Table("Per-second statistics by run", "", heads, bodies);
  }

  private static List<Table.Line> lines(RunSpreads spreads) {
    List<Table.Line> lines = new ArrayList<>();
    int[] digits =
        RunSpreads.COLUMNS.stream().mapToInt(column -> digits(spreads, column)).toArray();
    for (Timeline.Part part : spreads.parts()) {
      List<String> cells = new ArrayList<>();
      cells.add("" + spreads.of(part, SeriesColumn.OK_PER_SEC).seconds());
      for (int i = 0; i < digits.length; i++) {
        int places = digits[i];
        spreads
            .of(part, RunSpreads.COLUMNS.get(i))
            .figures()
            .forEach(value -> cells.add(Units.fixed(value, places)));
      }
      lines.add(Table.Line.of("" + part.run(), cells.toArray(String[]::new)));
    }
    return lines;
  }

  private static int digits(RunSpreads spreads, SeriesColumn column) {
    return column == SeriesColumn.OK_PER_SEC
        ? 0
        : Units.decimalsForMs(
            spreads.parts().stream()
                .flatMapToDouble(part -> spreads.of(part, column).figures())
                .toArray());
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
