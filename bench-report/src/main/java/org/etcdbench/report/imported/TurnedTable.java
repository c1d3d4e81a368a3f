package org.etcdbench.report.imported;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Turns a table whose headings stand in its first column, and whose clusters stand side by side, as
 * in {@code | | 3 members | 7 members |} above {@code | QPS | 2114 | 529 |}. Stateless.
 */
final class TurnedTable {
  private static final Pattern SIZE = Pattern.compile(Words.NUMBER_OF_MEMBERS);

  private TurnedTable() {}

  /** The same with a row for each column; empty if its headings stand above. */
  static Optional<TextTable> of(TextTable table) {
    int columns = table.headings().size();
    if (columns < 2 || table.rows().stream().anyMatch(row -> row.cells().size() != columns)) {
      return Optional.empty();
    }
    List<String> headings = new ArrayList<>();
    headings.add(corner(table));
    table.rows().forEach(row -> headings.add(row.cells().get(0)));
    if (Headings.in(table.headings()) || !Headings.in(headings)) {
      return Optional.empty();
    }
    List<TextTable.Row> rows = new ArrayList<>();
    for (int i = 1; i < columns; i++) {
      List<String> cells = new ArrayList<>();
      cells.add(table.headings().get(i));
      for (TextTable.Row row : table.rows()) {
        cells.add(row.cells().get(i));
      }
      rows.add(new TextTable.Row(table.headingLine(), cells));
    }
    return Optional.of(
        new TextTable(table.above(), table.headingLine(), headings, rows, table.separator()));
  }

  /** What the first line is of: it often does not say that it is of numbers of members. */
  private static String corner(TextTable table) {
    List<String> others = table.headings().subList(1, table.headings().size());
    boolean sizes =
        !others.isEmpty()
            && others.stream().allMatch(cell -> SIZE.matcher(CellText.heading(cell)).matches());
    return sizes ? "members" : table.headings().get(0);
  }
}
