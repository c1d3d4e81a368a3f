package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.doc.Tone;
import org.etcdbench.report.summary.TrendAnswer;
import org.etcdbench.report.table.TrendLine;
import org.etcdbench.report.trend.Trend;
import org.etcdbench.report.trend.TrendChange;
import org.etcdbench.report.trend.TrendChange.Meaning;
import org.etcdbench.report.trend.TrendEvent;
import org.etcdbench.report.trend.TrendSpike;

/** Lists the changes and the spikes of a trend, the latest first. */
final class TrendChanges {
  private static final List<Table.Head> HEADS =
      List.of(
          Table.Head.text("result"),
          Table.Head.text("test"),
          Table.Head.text("metric"),
          Table.Head.figures("before"),
          Table.Head.figures("after"),
          Table.Head.figures("change"),
          Table.Head.text("status"),
          Table.Head.text("environment changes"));

  private TrendChanges() {}

  static Section of(Trend trend, TrendAnswer answer) {
    List<Table.Line> changes =
        TrendLine.changes(trend).stream().map(line -> change(answer, line)).toList();
    List<Table.Line> spikes =
        TrendLine.spikes(trend).stream().map(line -> spike(answer, line)).toList();
    List<Block> blocks = new ArrayList<>();
    add(
        blocks,
        "Changes",
        "A change is confirmed once it has 3 results before it and 3 after it.",
        changes);
    add(blocks, "Spikes", "Single outlier results. They do not count as changes.", spikes);
    if (blocks.isEmpty()) {
      blocks.add(new Block.Prose("No changes were detected."));
    }
    return new Section(
        "changes",
        "Changes",
        "Detected changes, and the result in which each first appeared.",
        blocks);
  }

  private static void add(List<Block> blocks, String caption, String note, List<Table.Line> lines) {
    if (!lines.isEmpty()) {
      blocks.add(Table.plain(caption, note, HEADS, lines));
    }
  }

  private static Table.Line change(TrendAnswer answer, TrendLine<TrendChange> line) {
    TrendChange change = line.finding();
    boolean worse = change.meaning() == Meaning.WORSE;
    String events =
        line.series().eventsNear(change).stream()
            .map(TrendEvent::text)
            .collect(Collectors.joining("; "));
    String state = (worse ? "worse" : "better") + (change.confirmed() ? "" : ", not confirmed");
    return layOut(answer, line, worse ? Tone.BAD : Tone.GOOD, state, events);
  }

  private static Table.Line spike(TrendAnswer answer, TrendLine<TrendSpike> line) {
    String state = line.finding().last() ? "latest result, needs more data" : "isolated";
    return layOut(answer, line, Tone.NEUTRAL, state, "");
  }

  private static Table.Line layOut(
      TrendAnswer answer, TrendLine<?> line, Tone tone, String state, String events) {
    return new Table.Line(
        false,
        List.of(
            Table.Cell.of(line.point().resultId()),
            Table.Cell.of(answer.nameOf(line.series())),
            Table.Cell.of(line.series().metric().name()),
            Table.Cell.of(TrendDrawing.text(line.series().metric(), line.before())),
            Table.Cell.of(TrendDrawing.text(line.series().metric(), line.after())),
            new Table.Cell(line.change(), "", tone),
            Table.Cell.of(state),
            Table.Cell.of(events)));
  }
}
