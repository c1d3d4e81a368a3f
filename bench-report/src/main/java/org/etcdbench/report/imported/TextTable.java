package org.etcdbench.report.imported;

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

  record Row(int line, List<String> cells) {
    Row {
      cells = List.copyOf(cells);
    }
  }

  record Line(int number, String text) {}
}
