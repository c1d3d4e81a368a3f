package org.etcdbench.diagnose.prometheus;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** PromQL label matchers. They are parsed and written again, so that no input becomes a query. */
public record LabelSelector(List<String> matchers) {
  public static final LabelSelector ALL = new LabelSelector(List.of());

  private static final int MAX_CHARS = 2000;
  private static final Pattern MATCHER =
      Pattern.compile(
          "\\G\\s*([a-zA-Z_]\\w*)\\s*(=~|!~|!=|=)\\s*(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|'([^']*)'|([^\\s,\"'{}]+))\\s*(?:,|$)");

  /**
   * Parses matchers such as {@code job="etcd",cluster=~"prod-.*"}, with optional braces and quotes.
   *
   * @throws IllegalArgumentException if the text is anything else
   */
  public static LabelSelector parse(String text) {
    String inner = text.strip().replaceFirst("^\\{(.*)\\}$", "$1").strip();
    LabelSelector selector = ALL;
    int end = 0;
    for (Matcher one = MATCHER.matcher(inner);
        inner.length() <= MAX_CHARS && one.find();
        end = one.end()) {
      String value =
          one.group(3) != null
              ? one.group(3).replaceAll("\\\\([\"\\\\])", "$1")
              : Objects.requireNonNullElse(one.group(4), one.group(5));
      selector = selector.and(one.group(1), one.group(2), value);
    }
    if (end < inner.length()) {
      throw new IllegalArgumentException(
          "must be label matchers like job=\"etcd\",cluster=~\"prod-.*\", got: '" + text + "'");
    }
    return selector;
  }

  LabelSelector and(String label, String operator, String value) {
    String quoted = value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    return new LabelSelector(
        Stream.concat(matchers.stream(), Stream.of(label + operator + '"' + quoted + '"'))
            .distinct()
            .toList());
  }

  /** The selector of a metric's series. */
  String of(String metric) {
    return metric + "{" + String.join(",", matchers) + "}";
  }
}
