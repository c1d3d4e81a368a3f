package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Groups a file's rows into tables. A text line inside a table, such as {@code 7 nodes}, starts a
 * new table with the same headings. Not thread-safe.
 */
final class TableBuilder {
  private static final Pattern NUMBER = Pattern.compile("[\\d.,%\\s]+");

  private static final Pattern UNIT =
      Pattern.compile(
          "[(\\[]?(?:µs|"
              + Cells.TIME_UNIT
              + "|bytes?|(?:(?:req(?:uest)?s?|ops?|1)\\s*)?(?:/|per)\\s*s(?:ec(?:ond)?)?)[)\\]]?",
          Pattern.CASE_INSENSITIVE);
  private static final Pattern UNIT_OR_NONE =
      Pattern.compile(UNIT.pattern() + "|[(\\[]?(?:-|#|1|count)[)\\]]?", Pattern.CASE_INSENSITIVE);

  private final char separator;
  private final List<TextTable> tables = new ArrayList<>();
  private final List<TextTable.Row> rows = new ArrayList<>();
  private final List<TextTable.Line> above = new ArrayList<>();
  private List<String> headings = List.of();
  private int headingLine;

  TableBuilder(char separator) {
    this.separator = separator;
  }

  /** The number of columns in the latest header row; 0 before the first. */
  int columns() {
    return headings.size();
  }

  /** Begins a table. */
  void headings(int line, List<String> cells) {
    close();
    headings = List.copyOf(cells);
    headingLine = line;
  }

  /** Adds a line of text, which ends the current table. */
  void text(int line, String text) {
    if (!text.isBlank()) {
      close();
      above.add(new TextTable.Line(line, text.strip()));
    }
  }

  /**
   * Adds a row. Skips a blank row, treats a single text cell as a title, and merges a row of units
   * into the headings.
   */
  void row(int line, List<String> cells) {
    List<String> said = cells.stream().filter(cell -> !cell.isBlank()).toList();
    if (rows.isEmpty()
        && cells.size() == columns()
        && said.stream().anyMatch(cell -> UNIT.matcher(cell).matches())
        && said.stream().allMatch(cell -> UNIT_OR_NONE.matcher(cell).matches())) {
      headings =
          IntStream.range(0, cells.size())
              .mapToObj(i -> (headings.get(i) + " " + cells.get(i)).strip())
              .toList();
    } else if (said.size() == 1 && columns() > 1 && !NUMBER.matcher(said.get(0)).matches()) {
      text(line, said.get(0));
    } else if (!said.isEmpty()) {
      rows.add(new TextTable.Row(line, trimmed(cells)));
    }
  }

  /** Drops the blank trailing cells that spreadsheets add beyond the last heading. */
  private List<String> trimmed(List<String> cells) {
    int size = cells.size();
    while (size > columns() && cells.get(size - 1).isBlank()) {
      size--;
    }
    return cells.subList(0, size);
  }

  private void close() {
    if (!rows.isEmpty()) {
      tables.add(new TextTable(above, headingLine, headings, rows, separator));
      above.clear();
      rows.clear();
    }
  }

  /** All tables that have rows. */
  List<TextTable> tables() {
    close();
    return List.copyOf(tables);
  }
}
