package org.etcdbench.imports;

import java.util.List;

/**
 * A table of unparsed cells.
 *
 * @param above the lines between the previous table and this one
 * @param headingLine the line number of the header row, from 1
 * @param separator the cell delimiter
 */
record TextTable(
    List<Line> above, int headingLine, List<String> headings, List<Row> rows, char separator) {
  TextTable {
    above = List.copyOf(above);
    headings = List.copyOf(headings);
    rows = List.copyOf(rows);
  }

  /** The cells of a column, in the rows that have it. */
  List<String> column(int index) {
    return rows.stream()
        .filter(row -> index < row.cells().size())
        .map(row -> row.cells().get(index))
        .toList();
  }

  /** The cells of a column that have a value, without markup. */
  List<String> values(int index) {
    return column(index).stream()
        .map(CellText::lenient)
        .filter(cell -> !CellText.isEmpty(cell))
        .toList();
  }

  TextTable withRows(List<Row> other) {
    return new TextTable(above, headingLine, headings, other, separator);
  }

  /**
   * Checks that a row has a cell for each heading.
   *
   * @throws ImportException otherwise
   */
  void checkCells(String file, Row row) throws ImportException {
    int got = row.cells().size();
    if (got != headings.size()) {
      throw new ImportException(
          file + ", line " + row.line(),
          "must have "
              + headings.size()
              + " cells to match the header row, got: "
              + got
              + (got > headings.size() && separator == ','
                  ? "; a number with a comma needs quotes, as in \"10,000\""
                  : ""));
    }
  }

  record Row(int line, List<String> cells) {
    Row {
      cells = List.copyOf(cells);
    }
  }

  record Line(int number, String text) {}
}
