package org.etcdbench.cluster.metrics;

import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Parses the Prometheus text format 0.0.4, as described in "Exposition formats". Rejects malformed
 * lines and truncated pages. Unwanted lines are parsed only up to the metric name.
 */
final class TextFormat {
  private static final Set<String> TYPES =
      Set.of("counter", "gauge", "histogram", "summary", "untyped");

  private static final Pattern BLANKS = Pattern.compile("[ \t]+");

  private TextFormat() {}

  /** Selects the lines to parse. */
  interface Wanted {
    /**
     * Whether to parse a line.
     *
     * @param name the metric name, including any histogram suffix
     * @param zero whether the last token is {@code 0}, which is the value unless there is a
     *     timestamp
     */
    boolean wants(String name, boolean zero);
  }

  /**
   * Passes the wanted samples to {@code sink}, in order.
   *
   * @throws PageFormatException at the first bad line, after delivering earlier samples
   */
  static void read(String page, Wanted wanted, Consumer<Sample> sink) throws PageFormatException {
    if (!page.endsWith("\n")) {
      throw new PageFormatException(
          "the metrics response is truncated: it does not end with a newline");
    }
    int number = 0;
    String name = "";
    int from = 0;
    while (from < page.length()) {
      int end = page.indexOf('\n', from);
      number++;
      char first = page.charAt(from);
      if (first == '#') {
        comment(number, page.substring(from, end));
      } else if (!isBlank(page, from, end)) {
        int nameEnd = nameEnd(page, from, end);
        if (nameEnd == from || nameEnd == end) {
          throw new PageFormatException(number, page.substring(from, end), "not a sample");
        }
        // A metric's lines are consecutive, so the name string can usually be reused.
        if (nameEnd - from != name.length() || !page.startsWith(name, from)) {
          name = page.substring(from, nameEnd);
        }
        if (wanted.wants(name, page.startsWith(" 0\n", end - 2))) {
          sink.accept(new SampleLine(number, page.substring(from, end), name).read());
        }
      }
      from = end + 1;
    }
  }

  private static boolean isBlank(String page, int from, int end) {
    for (int i = from; i < end; i++) {
      if (page.charAt(i) != ' ' && page.charAt(i) != '\t') {
        return false;
      }
    }
    return true;
  }

  private static int nameEnd(String page, int from, int end) {
    int at = from;
    while (at < end && isNamePart(page.charAt(at), at > from)) {
      at++;
    }
    return at;
  }

  /** Whether the character is valid in a metric name. Label names also exclude the colon. */
  static boolean isNamePart(char c, boolean digits) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || c == '_'
        || c == ':'
        || (digits && c >= '0' && c <= '9');
  }

  private static void comment(int number, String line) throws PageFormatException {
    if (!line.startsWith("# TYPE ")) {
      return;
    }
    String[] words = BLANKS.split(line, -1);
    if (words.length != 4 || !TYPES.contains(words[3])) {
      throw new PageFormatException(number, line, "invalid metric type");
    }
  }
}
