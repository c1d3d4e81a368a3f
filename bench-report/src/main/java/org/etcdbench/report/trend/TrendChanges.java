package org.etcdbench.report.trend;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.trend.TrendChange.Meaning;
import org.etcdbench.report.util.Groups;

/** Lists the changes and spikes of a trend, newest first. */
final class TrendChanges {
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The limit for text formats. HTML and JSON list every spike. */
  private static final int MAX_SPIKES = 10;

  private static final double MIN_P_VALUE = 1e-15;

  private static final List<Head> HEADS =
      List.of(
          Head.text("metric"),
          Head.figures("before"),
          Head.figures("after"),
          Head.figures("change"),
          Head.text("status"));

  private TrendChanges() {}

  static Section of(Trend trend, TrendAnswer answer) {
    List<TrendLine<TrendChange>> changes = TrendLine.changes(trend);
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        new Block.Prose(
            changes.isEmpty()
                ? "No changes were detected."
                : "A change is confirmed once it has 3 results before it and 3 after it."));
    blocks.addAll(
        Groups.map(
            changes,
            line -> MINUTE.format(line.point().startedAt()) + ", " + line.point().resultId(),
            (result, lines) -> changes(result, lines, answer)));
    blocks.addAll(TrendReferences.changes(trend));
    List<TrendLine<TrendSpike>> spikes = TrendLine.spikes(trend);
    if (!spikes.isEmpty()) {
      blocks.add(
          new Block.Graphic(
              () -> spikes(spikes, spikes.size(), answer), spikes(spikes, MAX_SPIKES, answer)));
    }
    String intro = "Detected changes, and the result in which each first appeared.";
    return new Section("changes", "Changes", intro, blocks);
  }

  private static Table changes(
      String result, List<TrendLine<TrendChange>> lines, TrendAnswer answer) {
    ChangeWindow window =
        lines.stream()
            .map(line -> line.series().window(line.finding().index()))
            .reduce(ChangeWindow::within)
            .orElseThrow();
    String events =
        Stream.concat(
                Stream.of(WindowText.sentence(window)),
                lines.stream().flatMap(TrendChanges::events))
            .distinct()
            .collect(Collectors.joining(" "));
    List<Table.Body> tests =
        Table.bodies(lines, line -> answer.nameOf(line.series()), TrendChanges::change);
    return new Table(result, events, HEADS, tests);
  }

  private static Stream<String> events(TrendLine<TrendChange> line) {
    return line.series().eventsNear(line.finding()).stream()
        .map(event -> when(event.index() - line.finding().index()) + ": " + event.text() + ".");
  }

  private static String when(int offset) {
    return offset == 0
        ? "At the same time"
        : Units.count(Math.abs(offset), "result") + (offset < 0 ? " earlier" : " later");
  }

  private static Table.Line change(TrendLine<TrendChange> line) {
    TrendChange change = line.finding();
    boolean worse = change.meaning() == Meaning.WORSE;
    String p =
        change.pValue() < MIN_P_VALUE
            ? "p < 1e-15"
            : String.format(Locale.ROOT, "p = %.0e", change.pValue()).replace("e-0", "e-");
    String evidence = " (" + p + "), " + confirmation(change);
    if (line.series().accepted(change)) {
      return row(line, Tone.NEUTRAL, "accepted" + evidence);
    }
    return row(line, worse ? Tone.BAD : Tone.GOOD, (worse ? "WORSE" : "better") + evidence);
  }

  private static String confirmation(TrendChange change) {
    if (change.confirmed()) {
      return "confirmed: " + change.pointsBefore() + " before, " + change.pointsAfter() + " after";
    }
    return change.waits()
        ? "not yet confirmed: only " + change.pointsAfter() + " after"
        : "unconfirmed: only " + change.pointsBefore() + " before";
  }

  private static List<Block> spikes(
      List<TrendLine<TrendSpike>> all, int limit, TrendAnswer answer) {
    List<Table.Body> tests =
        Table.bodies(
            all.stream().limit(limit).toList(),
            line -> line.point().resultId() + ", " + answer.nameOf(line.series()),
            TrendChanges::spike);
    String note =
        "Single outlier results. They count neither as changes nor in the means."
            + TrendHistory.latestOnly(limit, all.size());
    return List.of(new Table("Spikes", note, HEADS, tests));
  }

  private static Table.Line spike(TrendLine<TrendSpike> line) {
    String status = line.finding().last() ? "latest result: may start a change" : "isolated";
    return row(line, Tone.NEUTRAL, status);
  }

  private static Table.Line row(TrendLine<?> line, Tone tone, String status) {
    Metric metric = line.series().metric();
    return new Table.Line(
        false,
        List.of(
            Table.Cell.of("  " + metric.name()),
            Table.Cell.of(TrendHistory.text(line.series(), line.before())),
            Table.Cell.of(TrendHistory.text(line.series(), line.after())),
            new Table.Cell(line.change(), "", tone),
            Table.Cell.of(status)));
  }
}
