package org.etcdbench.imports;

import com.google.common.base.CharMatcher;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Parses GitHub Markdown tables, and terminal tables with {@code +---+} or box characters. */
final class MarkdownTables {
  /** Possessive, because backtracking takes quadratic time in a long run of spaces. */
  private static final String DASHES = "\\s*+:?[-=]++:?\\s*+";

  private static final Pattern RULE =
      Pattern.compile(
          "\\s*+[|+]?"
              + DASHES
              + "(?:[|+]"
              + DASHES
              + ")++[|+]?\\s*|\\s*+[|+]"
              + DASHES
              + "[|+]\\s*");

  /** Every rule has one of these, and looking for them spares converting each line. */
  private static final CharMatcher IN_RULES =
      CharMatcher.anyOf("|+").or(CharMatcher.inRange('\u2502', '\u2570'));

  private static final Pattern BAR = Pattern.compile("(?<!\\\\)\\|");
  private static final Pattern QUOTE = Pattern.compile("^\\s*(?:>\\s*)++|^\\s+(?=[|+])");
  private static final Pattern LINE_OF_BOX = Pattern.compile("[\u2500\u2501\u2550]");
  private static final Pattern BAR_OF_BOX = Pattern.compile("[\u2502\u2503\u2551]");
  private static final Pattern CROSS_OF_BOX =
      Pattern.compile("[\u250c-\u254b\u2552-\u256c\u256d-\u2570]");

  private MarkdownTables() {}

  /** Whether the lines contain a table. */
  static boolean in(List<String> lines) {
    return IntStream.range(0, lines.size()).anyMatch(i -> begins(lines, i));
  }

  /** Whether the line is a header row, that is, a row followed by a rule. */
  private static boolean begins(List<String> lines, int headings) {
    return headings + 1 < lines.size()
        && IN_RULES.matchesAnyOf(lines.get(headings + 1))
        && isRule(plain(lines.get(headings + 1)))
        && isRow(plain(lines.get(headings)));
  }

  private static boolean isRule(String line) {
    return RULE.matcher(line).matches();
  }

  private static boolean isRow(String line) {
    return BAR.matcher(line).find() && !isRule(line);
  }

  /** Converts box characters to ASCII and removes block quote markers. */
  private static String plain(String line) {
    String bars = BAR_OF_BOX.matcher(LINE_OF_BOX.matcher(line).replaceAll("-")).replaceAll("|");
    return QUOTE.matcher(CROSS_OF_BOX.matcher(bars).replaceAll("+")).replaceFirst("");
  }

  /** Parses all tables, and warns about rows outside any table. */
  static List<TextTable> of(String file, List<String> lines, Notes notes) {
    TableBuilder tables = new TableBuilder('|');
    boolean within = false;
    for (int i = 0; i < lines.size(); i++) {
      String line = plain(lines.get(i));
      if (isRule(line)) {
        continue;
      }
      // a pipeline has bars too
      boolean row = isRow(line) && (line.startsWith("|") || !ShellSession.isCommand(line));
      if (row && !within && begins(lines, i)) {
        tables.headings(i + 1, cells(line));
      } else if (row && (within || cells(line).size() == tables.columns())) {
        // unlike GitHub, continue a table after a blank line, as its author intended
        tables.row(i + 1, cells(line));
      } else if (row && (line.startsWith("|") || CsvTables.numbers(cells(line)) > 1)) {
        notes.warnOfRowWithoutHeader(file, i + 1);
        row = false;
      } else {
        tables.text(i + 1, lines.get(i));
        row = false;
      }
      within = row;
    }
    return tables.tables();
  }

  private static List<String> cells(String line) {
    String inside = line.strip();
    if (inside.startsWith("|")) {
      inside = inside.substring(1);
    }
    if (inside.endsWith("|") && !inside.endsWith("\\|")) {
      inside = inside.substring(0, inside.length() - 1);
    }
    return Arrays.stream(BAR.split(inside, -1))
        .map(cell -> cell.replace("\\|", "|").strip())
        .toList();
  }
}
