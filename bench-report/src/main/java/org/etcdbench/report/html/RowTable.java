package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.doc.Table.Cell;
import org.etcdbench.report.internal.doc.Table.Head;
import org.etcdbench.report.internal.doc.Table.Line;
import org.etcdbench.report.table.Pair;
import org.etcdbench.report.table.Row;
import org.etcdbench.report.table.RowColumn;

/**
 * A table with a line for each row of a result, by test, and below these one for each two rows that
 * are compared. Columns and lines that would be empty are left out.
 */
final class RowTable {
  private final Reading reading;
  private final List<Column> columns = new ArrayList<>();

  private record Column(Head head, Function<Row, Cell> cell, Function<Pair, Cell> change) {}

  RowTable(Reading reading) {
    this.reading = reading;
  }

  /** A column with figures of rows, and of how they compare. */
  RowTable compared(Head head, Function<Row, String> text, Function<Pair, Cell> change) {
    columns.add(new Column(head, row -> Cell.of(text.apply(row)), change));
    return this;
  }

  /** A column of rows alone. */
  RowTable cells(Head head, Function<Row, Cell> cell) {
    columns.add(new Column(head, cell, pair -> Cell.EMPTY));
    return this;
  }

  /** The same without colours. */
  RowTable texts(Head head, Function<Row, String> text) {
    return cells(head, row -> Cell.of(text.apply(row)));
  }

  /** Columns that texts have, too, and more of them. */
  RowTable figures(List<RowColumn> all) {
    for (RowColumn column : all) {
      String unit = column.unit().isEmpty() ? "" : " (" + column.unit() + ")";
      texts(Head.figures(column.name() + unit, column.meaning()), column::cell);
    }
    return this;
  }

  /** The table; without bodies where there is nothing to show. */
  Table table(String caption, String note) {
    List<Column> used =
        columns.stream()
            .filter(column -> reading.rows().anyMatch(row -> !isEmpty(column.cell().apply(row))))
            .toList();
    List<Head> heads = new ArrayList<>(List.of(Head.text(reading.keyName())));
    used.forEach(column -> heads.add(column.head()));
    List<Table.Body> bodies = new ArrayList<>();
    for (Reading.Group group : reading.groups()) {
      Stream<Line> rows =
          group.rows().stream()
              .map(row -> line(false, row.value(), used, column -> column.cell().apply(row)));
      Stream<Line> changes =
          group.pairs().stream()
              .map(pair -> line(true, pair.name(), used, column -> column.change().apply(pair)));
      List<Line> lines = Stream.concat(rows, changes).filter(RowTable::saysSomething).toList();
      if (!lines.isEmpty()) {
        bodies.add(new Table.Body(group.name(), lines));
      }
    }
    return new Table(caption, note, heads, bodies);
  }

  private static Line line(
      boolean comparing, String name, List<Column> columns, Function<Column, Cell> cell) {
    return new Line(
        comparing, Stream.concat(Stream.of(Cell.of(name)), columns.stream().map(cell)).toList());
  }

  private static boolean saysSomething(Line line) {
    return line.cells().stream().skip(1).anyMatch(cell -> !isEmpty(cell));
  }

  private static boolean isEmpty(Cell cell) {
    return cell.text().isEmpty();
  }
}
