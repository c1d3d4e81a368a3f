package org.etcdbench.core.observe.log;

import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.util.QuotedKeys;

/** Makes text from a log or a transcript safe to show. */
public final class LogQuotes {
  public static final int MAX_CHARS = 200;
  private static final int MAX_EXCERPT_CHARS = 400;

  private LogQuotes() {}

  /** Truncates to {@link #MAX_CHARS} and replaces control characters with {@code ?}. */
  public static String printable(String text) {
    return printable(text, MAX_CHARS);
  }

  private static String printable(String text, int maxChars) {
    char[] chars = text.substring(0, Math.min(text.length(), maxChars)).toCharArray();
    for (int i = 0; i < chars.length; i++) {
      int type = Character.getType(chars[i]);
      if (type == Character.CONTROL
          || type == Character.FORMAT
          || type == Character.SURROGATE
          || type == Character.LINE_SEPARATOR
          || type == Character.PARAGRAPH_SEPARATOR) {
        chars[i] = '?';
      }
    }
    return new String(chars);
  }

  /** Like {@link #printable(String)}, but has room for the fields of a line, and marks a cut. */
  public static String excerpt(String text) {
    return printable(text, MAX_EXCERPT_CHARS) + (text.length() > MAX_EXCERPT_CHARS ? "..." : "");
  }

  /** Hides secrets, and the parts of keys that can name a person. Call it before any cut. */
  public static String shareable(String text) {
    return QuotedKeys.hidden(Secrets.hiddenInQuote(text));
  }
}
