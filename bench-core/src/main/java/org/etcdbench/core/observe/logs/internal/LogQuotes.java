package org.etcdbench.core.observe.logs.internal;

import java.util.regex.Pattern;

/** Makes text from a log or a transcript safe to show. */
public final class LogQuotes {
  public static final int MAX_CHARS = 200;
  private static final int MAX_EXCERPT_CHARS = 400;

  /**
   * etcd logs rejected tokens, and the values of unknown variables such as ETCD_ROOT_PASSWORD.
   * Other programs log their options, and URLs with a password.
   */
  private static final Pattern SECRET =
      Pattern.compile(
          "(invalid (?:auth|jwt) token: |\\bETCD_\\w{1,100}=|(?i:token|password|secret(?:[-_]?key)?)=)(?:\"[^\"]*+\"|\\S+)"
              + "|(://[^\\s/:@]{0,100}:)[^\\s/]{1,200}(?=@)");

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

  /** Replaces tokens and passwords with an ellipsis. */
  public static String withoutSecrets(String text) {
    return text.contains("token: ") || text.contains("=") || text.contains("@")
        ? SECRET.matcher(text).replaceAll("$1$2...")
        : text;
  }
}
