package org.etcdbench.report.write;

import java.util.regex.Pattern;

/**
 * Protects CSV cells against formula injection. Spreadsheets evaluate a cell that starts like a
 * formula, even if it is quoted. Such text is prefixed with an apostrophe, which is removed on
 * reading. Numbers are unchanged.
 */
public final class SpreadsheetText {
  /** Includes the full-width characters, which start formulas in some locales. */
  private static final String FORMULA = "[=+\\-@\\t\\r\\n\uFF1D\uFF0B\uFF0D\uFF20]";

  private static final Pattern TO_WRITE = Pattern.compile("(?s)'*" + FORMULA + ".*");
  private static final Pattern WRITTEN = Pattern.compile("(?s)'+" + FORMULA + ".*");
  private static final Pattern NUMBER = Pattern.compile("-\\d+(\\.\\d+)?");

  private SpreadsheetText() {}

  /** Escapes a value for use as a cell. */
  public static String write(String text) {
    return TO_WRITE.matcher(text).matches() && !NUMBER.matcher(text).matches() ? "'" + text : text;
  }

  /** Restores the value that {@link #write} escaped. */
  public static String read(String cell) {
    return WRITTEN.matcher(cell).matches() ? cell.substring(1) : cell;
  }
}
