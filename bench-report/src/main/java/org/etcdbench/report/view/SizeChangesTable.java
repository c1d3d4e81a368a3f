package org.etcdbench.report.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.IntervalChart;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.ChangeCells;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Cell;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.ChangePair;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.SizeChanges;
import org.etcdbench.report.summary.SizeRow;
import org.etcdbench.report.summary.TestChange;
import org.etcdbench.report.util.Texts;

/** Each test's change in all results side by side, as a table and as a chart. */
final class SizeChangesTable {
  /** A longer chart would push the table off the first screen. */
  private static final int MAX_CHARTED_ROWS = 4;

  static final String SHARE = "The share is the member count's part of the added latency.";

  private static final String ESTIMATE = "(e)";

  private final SizeChanges changes;
  private final List<SizeRow> rows;
  private final String metric;
  private final String load;
  private final boolean severalSizes;

  SizeChangesTable(SizeChanges changes) {
    this.changes = changes;
    this.rows = changes.rows();
    this.metric = common(change -> change.metric().title());
    this.load = common(HeadlineChange::load);
    this.severalSizes = common(change -> change.other().value()).isEmpty();
  }

  private String common(Function<HeadlineChange, String> property) {
    return Texts.common(rows.stream().map(row -> row.subject().change()).map(property));
  }

  private String title() {
    return Texts.join(", ", Texts.join(" in ", "Change", metric), load);
  }

  /** The heading of the row's group, without settings that all rows share; may be empty. */
  private String group(SizeRow row) {
    HeadlineChange change = row.subject().change();
    return Texts.join(
        ", ",
        severalSizes ? Units.count(change.scenario().members(), "member") : "",
        load.isEmpty() ? change.load() : "",
        metric.isEmpty() ? change.metric().title() : "");
  }

  boolean hasShares() {
    return rows.stream().anyMatch(row -> row.share().isPresent());
  }

  Table table(boolean withIntervals, boolean shares) {
    Function<Change, Cell> cell = withIntervals ? ChangeCells::withInterval : ChangeCells::of;
    List<Head> heads = new ArrayList<>(List.of(Head.text("")));
    changes.sides().forEach(side -> heads.add(Head.figures(side.name())));
    heads.add(Head.text("conclusion"));
    if (shares) {
      heads.add(Head.figures("share"));
    }
    List<Table.Body> bodies =
        Table.bodies(
            rows,
            row -> group(row).isEmpty() ? "" : group(row) + ":",
            row -> {
              List<Cell> cells = new ArrayList<>(List.of(Cell.of(row.subject().change().test())));
              cells.add(marked(mark(row.subject()), cell.apply(row.subject().change().change())));
              for (SizeChanges.Side side : changes.references()) {
                cells.add(row.with(side).map(pair -> cell(pair, cell)).orElse(Cell.of("-")));
              }
              cells.add(Cell.of(row.conclusion().words()));
              if (shares) {
                cells.add(Cell.of(row.share().map(ChangePair.Share::text).orElse("")));
              }
              return new Table.Line(false, cells);
            });
    boolean intervals = withIntervals && shown().anyMatch(change -> !change.interval().isEmpty());
    return new Table(title() + (intervals ? ", with 95% intervals" : ""), "", heads, bodies);
  }

  private static Cell cell(ChangePair pair, Function<Change, Cell> format) {
    if (pair.isUnknown()) {
      return Cell.of("unknown");
    }
    Cell cell = format.apply(pair.reference().change().change());
    return marked(
        mark(pair), pair.isBound() ? new Cell(cell.text(), cell.below(), Tone.NEUTRAL) : cell);
  }

  private static Cell marked(String mark, Cell cell) {
    return new Cell(Texts.join(" ", mark, cell.text()), cell.below(), cell.tone());
  }

  private static String mark(ChangePair pair) {
    return pair.isBound() ? Mark.SHARED_CPUS.symbol() : mark(pair.reference());
  }

  private static String mark(TestChange change) {
    return change.change().basis() == HeadlineChange.Basis.ESTIMATED ? ESTIMATE : "";
  }

  private Stream<ChangePair> knownPairs(SizeRow row) {
    return row.pairs().stream().filter(pair -> !pair.isUnknown());
  }

  private Stream<Change> shown() {
    return rows.stream()
        .flatMap(
            row ->
                Stream.concat(Stream.of(row.subject()), knownPairs(row).map(ChangePair::reference)))
        .map(change -> change.change().change());
  }

  /** Explains the marks in the table; may be empty. */
  String legend(boolean shares) {
    Set<String> marks =
        rows.stream()
            .flatMap(
                row ->
                    Stream.concat(
                        Stream.of(mark(row.subject())),
                        knownPairs(row).map(SizeChangesTable::mark)))
            .collect(Collectors.toSet());
    return Texts.join(
        " ",
        shares ? SHARE : "",
        ChangeCells.legend(shown()).orElse(""),
        marks.contains(ESTIMATE) ? ESTIMATE + " Estimate for separate machines." : "",
        marks.contains(Mark.SHARED_CPUS.symbol()) ? Mark.SHARED_CPUS.footnote() : "");
  }

  List<Block> chart(List<SizeRow> charted) {
    List<IntervalChart.Row> lines = new ArrayList<>();
    for (SizeRow row : charted.subList(0, Math.min(charted.size(), MAX_CHARTED_ROWS))) {
      String label = Texts.join(", ", row.subject().change().test(), group(row)) + ": ";
      lines.add(
          HeadlineChart.row(label + changes.subject().name(), row.subject().change().change()));
      knownPairs(row)
          .forEach(
              pair ->
                  lines.add(
                      HeadlineChart.row(
                          label + Texts.join(" ", pair.source().name(), mark(pair)),
                          pair.reference().change().change())));
    }
    String title = title() + " (95% confidence interval)";
    return List.of(
        new Block.Plots(List.of(Figure.of(new IntervalChart(title, 0, lines), "headline"))));
  }
}
