package org.etcdbench.report.util;

import java.util.regex.Pattern;

/** Replaces characters that a terminal would interpret, also when it shows a saved file. */
public final class Printable {
  /** Control characters other than tabs and line ends, and bidirectional overrides. */
  public static final Pattern UNSAFE =
      Pattern.compile("(?!\\r\\n)[\\p{gc=Cc}&&[^\\n\\t]]|[\\u202A-\\u202E\\u2066-\\u2069]");

  private Printable() {}

  /** The text with a question mark for each unsafe character. */
  public static String of(CharSequence text) {
    String whole = text.toString();
    return hasCandidate(whole) ? UNSAFE.matcher(whole).replaceAll("?") : whole;
  }

  /** Whether the pattern can match. It would take seconds to search the report of a long table. */
  public static boolean hasCandidate(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean usual = (c >= ' ' && c <= '~') || c == '\n' || c == '\t';
      if (!usual && (Character.isISOControl(c) || Character.getType(c) == Character.FORMAT)) {
        return true;
      }
    }
    return false;
  }
}
