package org.etcdbench.core.access;

import java.util.regex.Pattern;

/** Restores the line structure of PEM text copied from YAML, JSON or a variable. */
final class PemText {
  private static final Pattern ESCAPED_LINE_END = Pattern.compile("(\\\\r)?\\\\n");
  private static final Pattern AROUND_LINES = Pattern.compile("[ \\t]*\\n[ \\t]*");
  private static final Pattern AFTER_BEGIN =
      Pattern.compile("(-----BEGIN [A-Z0-9 ]+-----)[ \\t]*(?=\\S)");
  private static final Pattern BEFORE_END = Pattern.compile("(?<=\\S)[ \\t]*(-----END )");

  /** The start of {@code -----BEGIN} in base64. */
  private static final String ENCODED = "LS0tLS1CRUdJTi";

  private PemText() {}

  /** Puts each marker on its own line and removes indentation. */
  static String plain(String text) {
    String lines = ESCAPED_LINE_END.matcher(text).replaceAll("\n");
    String straight = AROUND_LINES.matcher(lines.strip()).replaceAll("\n");
    String begun = AFTER_BEGIN.matcher(straight).replaceAll("$1\n");
    return BEFORE_END.matcher(begun).replaceAll("\n$1") + "\n";
  }

  /** Whether the text is a base64-encoded PEM file. */
  static boolean isEncoded(String text) {
    return text.contains(ENCODED);
  }
}
