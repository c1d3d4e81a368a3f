package org.etcdbench.imports;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes line prefixes such as timestamps, pod names and {@code >}. A prefix is inferred from the
 * text before a {@code benchmark} summary or a table rule, or from a timestamp on every line.
 */
final class LogPrefix {
  private static final Pattern BEGIN =
      Pattern.compile(
          "(?<prefix>\\s{0,100}+\\S.{0,300}?)(?:Summary|Error distribution|Put summary):\\s*");
  private static final String NEXT = "\\s*(?:Total:\\s.*secs\\..*|\\[\\d+\\]\\s.*)";

  /** The line that every summary with a throughput has, even if it has lost its beginning. */
  private static final Pattern PER_SEC =
      Pattern.compile("(?<prefix>\\s{0,100}+\\S.{0,300}?)Requests/sec:\\s+\\d\\S*\\s*");

  /** A table's horizontal rule, after a prefix. */
  private static final Pattern RULE =
      Pattern.compile(
          "(?<prefix>[\\s|+:-]{0,100}+[^\\s|+:-].{0,300}?\\s)(?:\\|\\s*:?-{2,}|\\+-{2,}).*");

  private static final String ROW = "\\s*[|+].*";

  /** A timestamp in the format of docker, kubectl and CI logs. */
  private static final Pattern TIME =
      Pattern.compile(
          "^\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d[\\d.,]*(?:Z|[+-]\\d\\d:?\\d\\d)?(?: |$)");

  private static final Pattern PART = Pattern.compile("\\d+|\\s+|[^\\d\\s]+");

  private LogPrefix() {}

  static List<String> removed(List<String> lines) {
    Set<String> prefixes = new LinkedHashSet<>();
    for (int i = 0; i + 1 < lines.size(); i++) {
      Matcher begin = BEGIN.matcher(lines.get(i));
      // the cheap tests spare the patterns the thousands of lines that a failing client logs
      if (lines.get(i).stripTrailing().endsWith(":") && begin.matches()) {
        String form = form(begin.group("prefix"));
        if (lines.get(i + 1).matches(form + NEXT)) {
          prefixes.add(form);
        }
      }
    }
    for (int i = 1; i < lines.size(); i++) {
      Matcher perSec = PER_SEC.matcher(lines.get(i));
      if (lines.get(i).contains("Requests/sec:") && perSec.matches()) {
        String form = form(perSec.group("prefix"));
        if (lines.get(i - 1).matches(form + "\\w+:\\s.*secs\\.\\s*")) {
          prefixes.add(form);
        }
      }
      Matcher rule = RULE.matcher(lines.get(i));
      if (lines.get(i).contains("--") && rule.matches()) {
        String form = form(rule.group("prefix"));
        if (lines.get(i - 1).matches(form + ROW)
            || (i + 1 < lines.size() && lines.get(i + 1).matches(form + ROW))) {
          prefixes.add(form);
        }
      }
    }
    if (prefixes.isEmpty()) {
      return withoutTimes(lines);
    }
    // append a space, because a prefix's trailing space is often stripped from empty lines
    Pattern any = Pattern.compile("^(?:" + String.join("|", prefixes) + ")");
    return lines.stream()
        .map(line -> any.matcher(line + " ").replaceFirst("").stripTrailing())
        .toList();
  }

  private static List<String> withoutTimes(List<String> lines) {
    boolean all = lines.stream().allMatch(line -> line.isBlank() || TIME.matcher(line).find());
    return all ? lines.stream().map(line -> TIME.matcher(line).replaceFirst("")).toList() : lines;
  }

  /** Returns a regex that matches the prefix with any numbers and spacing. */
  private static String form(String prefix) {
    return PART.matcher(prefix)
        .replaceAll(
            part ->
                Matcher.quoteReplacement(
                    Character.isDigit(part.group().charAt(0))
                        ? "\\d+"
                        : part.group().isBlank() ? "\\s+" : Pattern.quote(part.group())));
  }
}
