package org.etcdbench.report.capacity;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.report.doc.Table;

/** The table of a search's trials. */
final class TrialTable {
  /** The heading of the column that names the operation of each row's figures. */
  static final String OPERATION = "figures of";

  private static final String DELAYED = "(g)";

  private static final int MEDIAN_COLUMN = 1;
  private static final int P99_COLUMN = 2;

  /** The columns of {@link CapacityCells#HEADERS} that the summary shows. */
  private static final List<Integer> SUMMARY_COLUMNS = List.of(0, 1, 2, 3, 5, 6);

  private TrialTable() {}

  static Table summary(List<CapacityTrial> trials) {
    return of("", trials, SUMMARY_COLUMNS);
  }

  static Table full(String caption, List<CapacityTrial> trials) {
    return of(caption, trials, IntStream.range(0, CapacityCells.HEADERS.size()).boxed().toList());
  }

  private static Table of(String caption, List<CapacityTrial> trials, List<Integer> columns) {
    boolean named = namesOperations(trials);
    List<Table.Head> heads = new ArrayList<>(columns.stream().map(TrialTable::head).toList());
    if (named) {
      heads.add(1, Table.Head.text(OPERATION));
    }
    List<Table.Line> lines = new ArrayList<>();
    for (CapacityTrial trial : trials) {
      List<String> cells = new ArrayList<>(CapacityCells.cells(trial));
      cells.set(P99_COLUMN, marked(cells.get(P99_COLUMN), List.of(trial)));
      List<String> shown = new ArrayList<>(columns.stream().map(cells::get).toList());
      if (named) {
        shown.add(1, operation(trial.only()));
      }
      lines.add(Table.Line.of(shown));
    }
    return Table.plain(caption, note(trials), heads, lines);
  }

  private static Table.Head head(int column) {
    String text = CapacityCells.HEADERS.get(column);
    if (column >= CapacityCells.FIRST_TEXT) {
      return Table.Head.text(text);
    }
    return column == MEDIAN_COLUMN
        ? Table.Head.figures(text).asOptional()
        : Table.Head.figures(text);
  }

  static boolean namesOperations(List<CapacityTrial> trials) {
    return trials.stream().anyMatch(trial -> trial.only().isPresent());
  }

  static String operation(Optional<Operation> only) {
    return only.map(Operation::label).orElse("all");
  }

  /** A latency of these trials, with a mark if the generator raised the p99 of any. */
  static String marked(String latency, List<CapacityTrial> trials) {
    return delayed(trials) ? DELAYED + " " + latency : latency;
  }

  /** Explains the mark; empty if no trial has it. */
  static String note(List<CapacityTrial> trials) {
    return delayed(trials)
        ? DELAYED + " Delays of the load generator raised this latency, so the cluster's is lower."
        : "";
  }

  private static boolean delayed(List<CapacityTrial> trials) {
    return trials.stream().anyMatch(CapacityTrial::p99RaisedByGenerator);
  }
}
