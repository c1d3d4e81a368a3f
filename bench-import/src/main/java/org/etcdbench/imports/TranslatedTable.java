package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.report.util.Groups;

/** A table as it is written, and with the user's meanings in place of its cells. */
record TranslatedTable(TextTable written, Meanings meanings) {
  private static final Pattern POSITION = Pattern.compile("column \\d+");
  private static final Pattern PUNCTUATION = Pattern.compile("\\p{P}");
  private static final Pattern TOTAL = Pattern.compile("(?:grand)?totals?|sum|合计|总计");

  /** Names a column by its position if it has no heading, or if the user refers to it that way. */
  static TextTable withPositions(TextTable table, Meanings meanings) {
    List<String> headings = new ArrayList<>(table.headings());
    for (int i = 0; i < headings.size(); i++) {
      if (Meanings.typable(CellText.heading(headings.get(i))).isEmpty()
          || meanings.has(position(i))) {
        headings.set(i, position(i));
      }
    }
    return new TextTable(
        table.above(), table.headingLine(), headings, table.rows(), table.separator());
  }

  /** The name of the column with this index. */
  static String position(int column) {
    return "column " + (column + 1);
  }

  static boolean isPosition(String heading) {
    return POSITION.matcher(heading).matches();
  }

  TextTable.Row translated(TextTable.Row row) {
    return new TextTable.Row(
        row.line(), row.cells().stream().map(cell -> meanings.value(cell).orElse(cell)).toList());
  }

  /** Whether a row is a test, and not excluded by the user. */
  boolean includes(TextTable.Row row) {
    return row.cells().stream().noneMatch(meanings::ignores) && !isTotal(row);
  }

  /** Spreadsheets end with a sum of several rows, which would pass for the fastest test. */
  private boolean isTotal(TextTable.Row row) {
    List<TextTable.Row> rows = written.rows();
    return rows.size() > 2
        && row.line() == rows.get(rows.size() - 1).line()
        && row.line() != written.headingLine()
        && TOTAL.matcher(spelling(row.cells().get(0))).matches();
  }

  /** The included rows, translated. */
  TextTable table() {
    return written.withRows(
        written.rows().stream().filter(this::includes).map(this::translated).toList());
  }

  /** Whether the user gave a value to a cell of this column. */
  boolean translates(int column) {
    return written.column(column).stream().anyMatch(cell -> meanings.value(cell).isPresent());
  }

  /**
   * The cells of a column that mean the same as another, such as put and txn-put. Their rows may be
   * different tests, which only these words tell apart.
   */
  Set<String> synonyms(int column) {
    List<String> cells = written.column(column).stream().distinct().toList();
    return Groups.by(cells, cell -> Description.ofCell(meanings.value(cell).orElse(cell)))
        .values()
        .stream()
        .filter(alike -> alike.stream().map(TranslatedTable::spelling).distinct().count() > 1)
        .flatMap(List::stream)
        .collect(Collectors.toSet());
  }

  private static String spelling(String cell) {
    return PUNCTUATION.matcher(Meanings.key(cell)).replaceAll("");
  }

  /** The headings and cells to which a meaning of the user applies. */
  Stream<String> explainedWords() {
    return Stream.concat(
        written.headings().stream().filter(heading -> meanings.role(heading).isPresent()),
        written.rows().stream()
            .flatMap(row -> row.cells().stream())
            .filter(cell -> meanings.value(cell).isPresent() || meanings.ignores(cell)));
  }
}
