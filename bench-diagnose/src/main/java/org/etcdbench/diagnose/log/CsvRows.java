package org.etcdbench.diagnose.log;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.text.CsvLine;

/**
 * Extracts log lines from the rows of a CSV export. It parses each row separately, because an input
 * may have no header, or be no CSV at all.
 */
final class CsvRows {
  private static final List<Character> SEPARATORS = List.of(',', ';', '\t');
  private static final int MAX_HEADER_CHARS = 4096;

  /** A title may precede the header. */
  private static final int MAX_HEADER_LINE = 10;

  private static final Pattern NAME = Pattern.compile("[\\w@. /-]{0,100}");
  private static final Pattern QUOTED_CELL = Pattern.compile("(?:\"[^\"]*+\")++([,;\t])");

  /** The names that Grafana, Kibana, Splunk and the large clouds give the column of the line. */
  private static final List<String> LINE_COLUMNS =
      List.of("line", "log", "_raw", "textpayload", "logmessage", "message", "content");

  /** A log line, and its member if a column names one. */
  record Row(String line, String member) {}

  /** The columns in lower case, without prefixes such as {@code kubernetes.}; empty if unknown. */
  private List<String> header = List.of();

  private char separator;
  private long lines;
  private String begun = "";

  /** Returns the rows that this line completes. A line that is no row is returned as it is. */
  List<Row> take(String line) {
    if (header.isEmpty()) {
      boolean isHeader = ++lines <= MAX_HEADER_LINE && readHeader(line);
      return isHeader ? List.of() : List.of(new Row(withoutHeader(line), ""));
    }
    // a cell that ends with the line's own line break is closed in the next line
    if (!begun.isEmpty() && (line.equals("\"") || line.startsWith("\"" + separator))) {
      Row whole = row(begun + line);
      begun = "";
      return List.of(whole);
    }
    List<Row> rows = new ArrayList<>(end());
    if (line.chars().filter(c -> c == '"').count() % 2 == 1) {
      begun = line;
    } else {
      rows.add(row(line));
    }
    return rows;
  }

  /** Returns the row that was cut short, if there is one. Call it after the last line too. */
  List<Row> end() {
    List<Row> cut = begun.isEmpty() ? List.of() : List.of(row(begun + '"'));
    begun = "";
    return cut;
  }

  private boolean readHeader(String line) {
    for (char candidate : SEPARATORS) {
      List<String> cells = line.length() > MAX_HEADER_CHARS ? List.of() : cells(line, candidate);
      List<String> names =
          cells.stream()
              .map(cell -> cell.strip().toLowerCase(Locale.ROOT).replace("pod.name", "pod_name"))
              .map(
                  cell ->
                      cell.substring(Math.max(cell.lastIndexOf('.'), cell.lastIndexOf('@')) + 1))
              .toList();
      if (cells.stream().allMatch(NAME.asMatchPredicate())
          && LINE_COLUMNS.stream().anyMatch(names::contains)) {
        header = names;
        separator = candidate;
        return true;
      }
    }
    return false;
  }

  private Row row(String text) {
    List<String> cells = cells(text, separator);
    String member = Envelope.member(name -> cell(cells, name));
    String labels = cell(cells, "labels");
    String named = member.isEmpty() ? Envelope.member(Map.of("labels", labels)) : member;
    return LINE_COLUMNS.stream()
        .map(name -> cell(cells, name))
        .filter(line -> !line.isEmpty())
        .findFirst()
        .map(line -> new Row(line, named))
        .orElse(new Row(text, ""));
  }

  private String cell(List<String> cells, String column) {
    int index = header.indexOf(column);
    return index >= 0 && index < cells.size() ? cells.get(index).strip() : "";
  }

  /** Without a header, only doubled quotes show a row. The line is in its longest fitting cell. */
  private static String withoutHeader(String line) {
    int quote = line.startsWith("{") ? -1 : line.indexOf('"');
    if (quote < 0
        || (quote > 0 && !SEPARATORS.contains(line.charAt(quote - 1)))
        || !line.contains("\"\"")) {
      return line;
    }
    return cells(line, quote > 0 ? line.charAt(quote - 1) : afterFirstCell(line)).stream()
        .max(
            Comparator.comparing((String cell) -> cell.contains("\"msg\"") || cell.contains(" | "))
                .thenComparingInt(String::length))
        .orElse(line);
  }

  /** The separator after a quoted first cell. A row with only that cell can have any. */
  private static char afterFirstCell(String row) {
    Matcher first = QUOTED_CELL.matcher(row);
    return first.lookingAt() ? first.group(1).charAt(0) : ',';
  }

  /** The cells of a row; none if its quotes do not enclose cells, as in a line of JSON. */
  private static List<String> cells(String row, char separator) {
    int quote = row.indexOf('"');
    return quote > 0 && row.charAt(quote - 1) != separator
        ? List.of()
        : CsvLine.cells(row, separator);
  }
}
