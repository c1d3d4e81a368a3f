package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Restores vertically merged cells by filling a row's leading blank cells from the row above.
 * Applies only if the first recognized column needs a value in every row, or to the cells before
 * the number of a run. Not thread-safe.
 */
record MergedCells(String file, TextTable table, List<Column> columns, Notes notes) {
  private static final Set<Column> OF_EVERY_ROW =
      Set.of(Column.MEMBERS, Column.OPERATION, Column.Plain.ETCD_VERSION);

  /** Returns the filled rows, and warns about the affected columns. */
  List<TextTable.Row> filled() {
    int mergeable =
        OF_EVERY_ROW.contains(firstRecognized())
            ? columns.size()
            : columns.indexOf(Column.Plain.RUN);
    Set<String> merged = new LinkedHashSet<>();
    List<TextTable.Row> rows = new ArrayList<>();
    List<String> above = List.of();
    int first = 0;
    for (TextTable.Row row : table.rows()) {
      List<String> cells = new ArrayList<>(row.cells());
      for (int i = 0;
          i < Math.min(mergeable, Math.min(above.size(), cells.size()))
              && extendsMerge(i, cells.get(i));
          i++) {
        if (cells.get(i).isBlank() && !above.get(i).isBlank()) {
          cells.set(i, above.get(i));
          merged.add("'" + table.headings().get(i) + "'");
          first = first == 0 ? row.line() : first;
        }
      }
      rows.add(new TextTable.Row(row.line(), cells));
      above = cells;
    }
    if (!merged.isEmpty()) {
      notes.warn(
          file
              + ", from line "
              + first
              + " onward: blank cells in "
              + String.join(", ", merged)
              + " are treated as merged with the cell above; use '-' for an unknown value");
    }
    return rows;
  }

  private Column firstRecognized() {
    return IntStream.range(0, columns.size())
        .filter(column -> !isLabel(column))
        .mapToObj(columns::get)
        .findFirst()
        .orElse(Column.Plain.UNREAD);
  }

  /** Whether the row's leading merged cells can extend through this cell. */
  private boolean extendsMerge(int column, String cell) {
    return !(columns.get(column) instanceof Column.Figure) && (cell.isBlank() || isLabel(column));
  }

  /** Under the heading Variant, a blank cell means that the test has no variant. */
  private boolean isLabel(int column) {
    Column role = columns.get(column);
    return role.equals(Column.VARIANT)
        ? !Headings.of(table.headings().get(column)).equals(role)
        : Column.isSkipped(role) || role == Column.Plain.RUN;
  }
}
