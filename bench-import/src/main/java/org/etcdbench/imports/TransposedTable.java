package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Transposes a table whose headings are in its first column, as in {@code | | 3 members | 7 members
 * |} above {@code | QPS | 2114 | 529 |}.
 */
final class TransposedTable {
  private static final Pattern SIZE = Pattern.compile(Synonyms.NUMBER_OF_MEMBERS);

  private TransposedTable() {}

  /** Returns the transposed table; empty if the table needs no transposing. */
  static Optional<TextTable> of(TextTable table, Meanings meanings) {
    int columns = table.headings().size();
    if (columns < 2 || table.rows().stream().anyMatch(row -> row.cells().size() != columns)) {
      return Optional.empty();
    }
    List<String> headings = new ArrayList<>();
    headings.add(meanings.has(table.headings().get(0)) ? table.headings().get(0) : corner(table));
    table.rows().forEach(row -> headings.add(row.cells().get(0)));
    if (areHeadings(table.headings(), meanings) || !areHeadings(headings, meanings)) {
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

  private static boolean areHeadings(List<String> cells, Meanings meanings) {
    return Headings.in(cells, meanings) || cells.stream().anyMatch(meanings::namesFigure);
  }

  /** Returns the first row's heading, which is often blank if that row lists cluster sizes. */
  private static String corner(TextTable table) {
    List<String> others = table.headings().subList(1, table.headings().size());
    boolean sizes =
        !others.isEmpty()
            && others.stream().allMatch(cell -> SIZE.matcher(CellText.heading(cell)).matches());
    return sizes ? "members" : table.headings().get(0);
  }
}
