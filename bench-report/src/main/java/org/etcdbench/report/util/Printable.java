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
    return UNSAFE.matcher(text).replaceAll("?");
  }
}
