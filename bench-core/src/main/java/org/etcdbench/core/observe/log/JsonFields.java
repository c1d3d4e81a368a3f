package org.etcdbench.core.observe.log;

import com.google.common.base.CharMatcher;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;

/**
 * The top-level fields of a single-line JSON object. Unlike a strict parser, it accepts truncated
 * input and quotes that lost their backslashes when the line was pasted.
 */
public final class JsonFields {
  /** Ends a value that was truncated. */
  public static final String CUT = "...";

  private static final Set<String> ERROR_FIELDS = Set.of("msg", "error", "panic");
  private static final int HEX = 16;
  private static final int MAX_FIELDS = 200;

  private final String text;
  private final Map<String, String> fields = new HashMap<>(32);
  private int at;
  private boolean ended;
  private boolean complete;

  private JsonFields(String text, int from) {
    this.text = text;
    this.at = from + 1;
  }

  /** Reads the object whose opening brace is at this index. */
  public static JsonFields at(String text, int from) {
    JsonFields object = new JsonFields(text, from);
    object.read();
    return object;
  }

  /** Strings without their escapes; other values as they are written. */
  public Map<String, String> fields() {
    return fields;
  }

  /** Whether the object has its closing brace. */
  public boolean complete() {
    return complete;
  }

  private void read() {
    while (skip(" \t,") == '"' && fields.size() < MAX_FIELDS) {
      int close = text.indexOf('"', at + 1);
      if (close < 0) {
        return;
      }
      String name = text.substring(at + 1, close);
      at = close + 1;
      String value = skip(" \t:") == '"' ? string() : other();
      // Drop truncated values, except a request, which still contains its key, and an error.
      if (!ended || name.equals("request") || name.equals("request content")) {
        fields.put(name, value);
      } else if (ERROR_FIELDS.contains(name)
          && LogLevel.named(fields.getOrDefault("level", "")).isAtLeast(LogLevel.ERROR)) {
        // the pager of journalctl marks the cut with this character
        fields.put(name, CharMatcher.is('>').trimTrailingFrom(value) + CUT);
      }
    }
    complete = text.startsWith("}", at);
  }

  /** Skips the given characters and returns the next one, or a space at the end of the text. */
  private char skip(String skipped) {
    while (at < text.length() && skipped.indexOf(text.charAt(at)) >= 0) {
      at++;
    }
    return at < text.length() ? text.charAt(at) : ' ';
  }

  private String string() {
    int from = at + 1;
    int end = from;
    boolean escapes = false;
    while (end < text.length() && !(text.charAt(end) == '"' && closes(end))) {
      boolean escape = text.charAt(end) == '\\';
      escapes |= escape;
      end += escape ? 2 : 1;
    }
    ended = end >= text.length();
    at = Math.min(text.length(), end + 1);
    String value = text.substring(from, Math.min(end, text.length()));
    return escapes ? unescaped(value) : value;
  }

  private boolean closes(int quote) {
    int next = quote + 1;
    while (next < text.length() && text.charAt(next) == ' ') {
      next++;
    }
    return next == text.length() || text.charAt(next) == ',' || text.charAt(next) == '}';
  }

  private String other() {
    int from = at;
    int depth = 0;
    boolean quoted = false;
    for (; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c == '\\') {
        at++;
      } else if (c == '"') {
        quoted = !quoted;
      } else if (!quoted && depth == 0 && (c == ',' || c == '}')) {
        return text.substring(from, at).strip();
      } else if (!quoted) {
        depth += c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
      }
    }
    at = text.length();
    ended = true;
    return "";
  }

  /** Resolves the escapes of JSON, which Go's {@code %q} shares. */
  public static String unescaped(String value) {
    StringBuilder plain = new StringBuilder(value.length());
    int from = 0;
    for (int slash = value.indexOf('\\');
        slash >= 0 && slash + 1 < value.length();
        slash = value.indexOf('\\', from)) {
      plain.append(value, from, slash);
      char c = value.charAt(slash + 1);
      from = slash + 2;
      if (c == 'u' && isHex(value, from)) {
        plain.append((char) Integer.parseInt(value, from, from + 4, HEX));
        from += 4;
      } else {
        plain.append(c == 'n' ? '\n' : c == 't' ? '\t' : c == 'r' ? '\r' : c);
      }
    }
    return plain.append(value, from, value.length()).toString();
  }

  private static boolean isHex(String value, int from) {
    boolean hex = from + 4 <= value.length();
    for (int i = from; hex && i < from + 4; i++) {
      hex = HexFormat.isHexDigit(value.charAt(i));
    }
    return hex;
  }
}
