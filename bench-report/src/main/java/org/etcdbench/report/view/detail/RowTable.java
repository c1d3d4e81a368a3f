package org.etcdbench.report.view.detail;

import com.google.common.base.Suppliers;
import com.google.common.collect.ForwardingList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Cell;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.doc.Table.Line;
import org.etcdbench.report.write.Wrap;

/**
 * Builds a table with a line for each row and each compared pair, grouped by test. Empty columns
 * and lines are omitted.
 */
final class RowTable {
  private static final int MAX_VALUE_WIDTH = 20;

  private final ReportContext context;
  private final List<Column> columns = new ArrayList<>();

  private record Column(Head head, Function<Row, Cell> cell, Function<Pair, Cell> change) {}

  RowTable(ReportContext context) {
    this.context = context;
  }

  /** Adds a column with a value for each row and a change for each pair. */
  RowTable compared(Head head, Function<Row, String> text, Function<Pair, Cell> change) {
    return column(head, row -> Cell.of(text.apply(row)), change);
  }

  RowTable column(Head head, Function<Row, Cell> cell, Function<Pair, Cell> change) {
    columns.add(new Column(head, cell, change));
    return this;
  }

  RowTable cells(Head head, Function<Row, Cell> cell) {
    return column(head, cell, pair -> Cell.EMPTY);
  }

  RowTable texts(Head head, Function<Row, String> text) {
    return cells(head, row -> Cell.of(text.apply(row)));
  }

  /** Adds a numeric column, which text formats show only if {@code inText} is set. */
  RowTable figures(RowColumn column, boolean inText) {
    String unit = column.unit().isEmpty() ? "" : " (" + column.unit() + ")";
    Head head = Head.figures(column.name() + unit, column.meaning());
    return compared(inText ? head : head.asOptional(), column::cell, pair -> change(column, pair));
  }

  private static Cell change(RowColumn column, Pair pair) {
    double ratio =
        column.value().applyAsDouble(pair.other()) / column.value().applyAsDouble(pair.base());
    return column.place() == RowColumn.Place.COMPARED && pair.valid()
        ? Cell.of(Units.change(ratio))
        : Cell.EMPTY;
  }

  /** Builds the table. Text formats omit the optional columns, and add each test's short label. */
  Block.Graphic build(String caption, String note) {
    Supplier<List<Block>> text = Suppliers.memoize(() -> table(caption, note, false));
    return new Block.Graphic(
        () -> table(caption, note, true),
        // a page never reads this list
        new ForwardingList<>() {
          @Override
          protected List<Block> delegate() {
            return text.get();
          }
        });
  }

  private List<Block> table(String caption, String note, boolean page) {
    List<Column> used =
        columns.stream()
            .filter(column -> page || !column.head().optional())
            .filter(column -> context.rows().map(column.cell()).anyMatch(RowTable::hasText))
            .toList();
    List<Head> heads = new ArrayList<>(List.of(Head.text(context.keyName())));
    used.forEach(column -> heads.add(column.head()));
    Function<Row, String> value =
        row -> page ? row.value() : Wrap.shorten(row.value(), MAX_VALUE_WIDTH);
    List<Table.Body> bodies = new ArrayList<>();
    for (ReportContext.Group group : context.groups()) {
      Stream<Line> rows =
          group.rows().stream()
              .map(row -> line(false, value.apply(row), used, column -> column.cell().apply(row)));
      Stream<Line> changes =
          group.pairs().stream()
              .map(
                  pair ->
                      line(
                          true,
                          value.apply(pair.other()) + " vs " + value.apply(pair.base()),
                          used,
                          column -> column.change().apply(pair)));
      List<Line> lines =
          Stream.concat(rows, changes)
              .filter(line -> line.cells().stream().skip(1).anyMatch(RowTable::hasText))
              .toList();
      if (!lines.isEmpty()) {
        bodies.add(
            new Table.Body(page ? group.name() : group.name() + " [" + group.label() + "]", lines));
      }
    }
    return bodies.isEmpty() ? List.of() : List.of(new Table(caption, note, heads, bodies));
  }

  private static Line line(
      boolean comparing, String name, List<Column> columns, Function<Column, Cell> cell) {
    return new Line(
        comparing, Stream.concat(Stream.of(Cell.of(name)), columns.stream().map(cell)).toList());
  }

  private static boolean hasText(Cell cell) {
    return !cell.text().isEmpty();
  }
}
