package org.etcdbench.core.diagnosis.internal.evidence;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Splits the tables of etcdctl into rows. They have ASCII borders up to 3.6, and Unicode ones in
 * 3.7.
 */
final class EtcdctlTables {
  /** The characters that separate cells. */
  static final String BARS = "|\u2502";

  private final List<Row> rows = new ArrayList<>();
  private List<String> headings = List.of();
  private boolean inRows;

  /**
   * A row, with the headings of its table in lowercase.
   *
   * @param line the number of its first line
   */
  record Row(int line, List<String> headings, List<String> cells) {}

  /**
   * Reads a line without its indent.
   *
   * @throws IllegalArgumentException if it is an incomplete row
   */
  void read(int number, String line) {
    if (line.isEmpty()) {
      return;
    }
    if (BARS.indexOf(line.charAt(0)) < 0) {
      // a border ends a table that has rows, so that other programs' bars are not taken for rows
      if (inRows && line.matches("[-+\u2500-\u257f]+")) {
        headings = List.of();
        inRows = false;
      }
      return;
    }
    List<String> cells = Splitter.on(line.charAt(0)).trimResults().splitToList(line.substring(1));
    String first = cells.get(0).toLowerCase(Locale.ROOT);
    if (first.equals("endpoint") || first.equals("id")) {
      headings = cells.stream().map(cell -> cell.toLowerCase(Locale.ROOT)).toList();
      inRows = false;
    } else if (first.isEmpty() && inRows && cells.size() == headings.size()) {
      continueRow(cells);
    } else if (!first.matches("[-: ]*") && !headings.isEmpty()) {
      if (cells.size() != headings.size()) {
        throw new IllegalArgumentException("the row does not have the columns of its heading");
      }
      rows.add(new Row(number, headings, new ArrayList<>(cells)));
      inRows = true;
    }
  }

  /** etcdctl wraps a long error into further lines. */
  private void continueRow(List<String> more) {
    List<String> cells = rows.get(rows.size() - 1).cells();
    for (int i = 0; i < cells.size(); i++) {
      if (cells.get(i).length() < EtcdctlOutput.MAX_ERROR_CHARS) {
        cells.set(i, (cells.get(i) + " " + more.get(i)).strip());
      }
    }
  }

  List<Row> rows() {
    return rows;
  }
}
