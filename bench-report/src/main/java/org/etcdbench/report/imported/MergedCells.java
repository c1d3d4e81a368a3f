package org.etcdbench.report.imported;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.scenario.ScenarioKey;

/**
 * Restores vertically merged cells by filling a row's leading blank cells from the row above.
 * Applies only if the first recognized column needs a value in every row. Not thread-safe.
 */
record MergedCells(String file, TextTable table, List<Column> columns, Notes notes) {
  private static final Set<Column> OF_EVERY_ROW =
      Set.of(
          new Column.Key(ScenarioKey.MEMBERS),
          new Column.Key(ScenarioKey.OPERATION),
          Column.Plain.ETCD_VERSION);

  /** Returns the filled rows, and warns about the affected columns. */
  List<TextTable.Row> filled() {
    if (!OF_EVERY_ROW.contains(firstRecognized())) {
      return table.rows();
    }
    Set<String> merged = new LinkedHashSet<>();
    List<TextTable.Row> rows = new ArrayList<>();
    List<String> above = List.of();
    int first = 0;
    for (TextTable.Row row : table.rows()) {
      List<String> cells = new ArrayList<>(row.cells());
      for (int i = 0;
          i < Math.min(above.size(), cells.size()) && extendsMerge(i, cells.get(i));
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
    return columns.stream()
        .filter(column -> column != Column.Plain.UNREAD)
        .findFirst()
        .orElse(Column.Plain.UNREAD);
  }

  /** Whether the row's leading merged cells can extend through this cell. */
  private boolean extendsMerge(int column, String cell) {
    return column < columns.size()
        && !(columns.get(column) instanceof Column.Figure)
        && (cell.isBlank() || columns.get(column) == Column.Plain.UNREAD);
  }
}
