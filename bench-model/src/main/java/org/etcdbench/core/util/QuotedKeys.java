package org.etcdbench.core.util;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Hides the private parts of keys, and etcd's users, in text that is quoted from a log. */
public final class QuotedKeys {
  /** A string in protobuf's text format, which a text log escapes once more. It may be cut. */
  private static final Pattern FIELD =
      Pattern.compile(
          "(?<![\\w-])(key|range_end|username|name)(: ?)"
              + "(?:(\")((?:[^\"\\\\]|\\\\.)*+)|(\\\\\")((?:[^\"\\\\]|\\\\{3}\"|\\\\(?!\"))*+))");

  /** The keys of a trace, or a key of Kubernetes in the error of an API server. */
  private static final Pattern BARE =
      Pattern.compile(
          "(?<=range_begin:|range_end:|\\{key:)[^\";\\\\ ][^;]{0,1000}+(?=;)"
              + "|(?<![\\w./-])/"
              + KeyNames.KUBERNETES_ROOT
              + "/[^\\s\"'\\\\,;]*[^\\s\"'\\\\,;:.)\\]]");

  /** The lowest key, which stands for no bound. */
  private static final Pattern ZERO = Pattern.compile("\\\\++(?:000|x00)");

  private QuotedKeys() {}

  /** Shortens each key as {@link KeyNames#shortened} does. A second call changes nothing. */
  public static String hidden(String text) {
    String shown = text.contains("\"") ? FIELD.matcher(text).replaceAll(QuotedKeys::field) : text;
    return shown.contains("/") || shown.contains("range_")
        ? BARE.matcher(shown)
            .replaceAll(key -> Matcher.quoteReplacement(KeyNames.shortened(key.group())))
        : shown;
  }

  /** The keys under {@code /app/} end at {@code /app0}. */
  private static boolean endsPublicPrefix(String key) {
    if (!key.endsWith("0")) {
      return false;
    }
    String prefix = key.substring(0, key.length() - 1) + "/";
    return KeyNames.shortened(prefix).equals(prefix);
  }

  private static String field(MatchResult field) {
    int quote = field.group(3) == null ? 5 : 3;
    String value = field.group(quote + 1);
    String shown =
        ZERO.matcher(value).matches() || endsPublicPrefix(value)
            ? value
            : KeyNames.shortened(value);
    return Matcher.quoteReplacement(field.group(1) + field.group(2) + field.group(quote) + shown);
  }
}
