package org.etcdbench.core.observe.logs;

/** Extracts a log line from a row of a CSV export, in which its quotes are doubled. */
final class CsvLine {
  private static final String SEPARATORS = ",;\t";

  private CsvLine() {}

  /** Returns the longest quoted cell, or the line itself if it is not such a row. */
  static String unwrapped(String line) {
    int quote = line.indexOf('"');
    if (!startsCell(line, quote) || !line.contains("\"\"")) {
      return line;
    }
    String longest = "";
    while (quote >= 0) {
      int end = line.indexOf('"', quote + 1);
      while (end >= 0 && line.startsWith("\"", end + 1)) {
        end = line.indexOf('"', end + 2);
      }
      if (end < 0 || !startsCell(line, quote)) {
        return line;
      }
      if (end - quote > longest.length()) {
        longest = line.substring(quote + 1, end);
      }
      quote = line.indexOf('"', end + 1);
    }
    return longest.replace("\"\"", "\"");
  }

  private static boolean startsCell(String line, int quote) {
    return quote == 0 || (quote > 0 && SEPARATORS.indexOf(line.charAt(quote - 1)) >= 0);
  }
}
