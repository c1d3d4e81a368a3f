package org.etcdbench.report.write;

import java.util.regex.Pattern;

/** Terminal colours, named by meaning. Coloured text must not contain control characters. */
public enum Tint {
  NONE(""),
  STRONG("1"),
  GOOD("32"),
  DOUBT("33"),
  BAD("31");

  private static final Pattern CODES = Pattern.compile("\u001b\\[\\d*m");
  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

  private final String code;

  Tint(String code) {
    this.code = code;
  }

  /** Returns the text in this colour, or unchanged if {@code colours} is false. */
  public String of(String text, boolean colours) {
    return this == NONE || !colours || text.isBlank()
        ? text
        : "\u001b[" + code + "m" + text + "\u001b[0m";
  }

  /** The display width of the text, ignoring colour codes. */
  public static int width(String text) {
    return CODES.matcher(text).replaceAll("").length();
  }

  /** Replaces each control character with a question mark. */
  public static String plain(String text) {
    return CONTROL.matcher(text).replaceAll("?");
  }
}
