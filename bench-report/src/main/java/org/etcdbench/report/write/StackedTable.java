package org.etcdbench.report.write;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.report.doc.Table;

/**
 * The layout of a wide table on a phone: the cells of a row wrap, and each shows its heading.
 * Scrolling instead would hide the last columns, which hold the intervals and verdicts.
 */
final class StackedTable {
  private static final int MAX_COLUMNS = 24;

  /** The characters that fit a screen of 390 pixels in the widest of the usual fonts. */
  private static final int PHONE_CHARS = 44;

  private static final int PADDING_CHARS = 2;

  /** Text is hard to read if it is wrapped to fewer characters. */
  private static final int MIN_TEXT_CHARS = 12;

  private static final Pattern NUMBER = Pattern.compile("[-+\\d.,%]*");

  private StackedTable() {}

  /** Whether the table is too wide. One of bare numbers still scrolls, to keep its columns. */
  static boolean applies(Table table) {
    int columns = table.heads().size();
    boolean numbers =
        IntStream.range(1, columns)
            .boxed()
            .flatMap(column -> cells(table, column))
            .allMatch(cell -> cell.below().isEmpty() && NUMBER.matcher(cell.text()).matches());
    int chars = IntStream.range(0, columns).map(column -> width(table, column)).sum();
    return !numbers
        && columns <= MAX_COLUMNS
        && chars + PADDING_CHARS * (columns - 1) > PHONE_CHARS;
  }

  /** The fewest characters that a column needs. */
  private static int width(Table table, int column) {
    Table.Head head = table.heads().get(column);
    return cells(table, column)
        .mapToInt(
            cell ->
                head.numeric()
                    ? Math.max(cell.text().length(), cell.below().length())
                    : Math.max(
                        longestWord(cell.text()), Math.min(cell.text().length(), MIN_TEXT_CHARS)))
        .reduce(longestWord(head.fullText()), Math::max);
  }

  private static Stream<Table.Cell> cells(Table table, int column) {
    return table.bodies().stream()
        .flatMap(body -> body.lines().stream())
        .flatMap(line -> line.cells().stream().skip(column).limit(1));
  }

  private static int longestWord(String text) {
    return Stream.of(text.split(" ")).mapToInt(String::length).max().orElse(0);
  }

  /** The headings as CSS variables. Repeating them in each cell would inflate a long table. */
  static String variables(Table table) {
    List<Table.Head> heads = table.heads();
    return IntStream.range(1, heads.size())
        .mapToObj(i -> "--h" + (i + 1) + ":'" + escaped(heads.get(i).fullText()) + "'")
        .collect(Collectors.joining(";"));
  }

  /** A heading can hold the name of a result, which must not end the CSS string. */
  private static String escaped(String text) {
    return text.replaceAll("\\p{Cntrl}", " ").replaceAll("['\\\\]", "\\\\$0");
  }

  /** The rules that show the {@link #variables}. */
  static String rules() {
    return IntStream.rangeClosed(2, MAX_COLUMNS)
        .mapToObj(n -> ".stacked td:nth-child(" + n + ")::before{content:var(--h" + n + ")}")
        .collect(Collectors.joining());
  }
}
