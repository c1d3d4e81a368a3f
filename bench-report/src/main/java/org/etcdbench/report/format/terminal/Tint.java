package org.etcdbench.report.format.terminal;

import java.util.regex.Pattern;

/** Colours for a terminal, by what they mean. What is coloured has no control characters. */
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

  /** The text in this colour, if there are any. */
  public String of(String text, boolean colours) {
    return this == NONE || !colours || text.isBlank()
        ? text
        : "\u001b[" + code + "m" + text + "\u001b[0m";
  }

  /** How many columns a text takes. */
  public static int width(String text) {
    return CODES.matcher(text).replaceAll("").length();
  }

  /** A text of which no character does anything but show. */
  public static String plain(String text) {
    return CONTROL.matcher(text).replaceAll("?");
  }
}
