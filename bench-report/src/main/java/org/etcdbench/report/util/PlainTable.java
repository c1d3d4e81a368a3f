package org.etcdbench.report.util;

import java.util.List;

/**
 * A table of strings that looks the same in every human-readable format.
 *
 * @param note explains the columns; may be empty
 * @param textColumns how many of the first columns hold text; the others hold figures
 * @param rows each with a cell for every heading
 */
public record PlainTable(
    String title, String note, List<String> headings, int textColumns, List<List<String>> rows) {
  public PlainTable {
    headings = List.copyOf(headings);
    rows = List.copyOf(rows);
  }
}
