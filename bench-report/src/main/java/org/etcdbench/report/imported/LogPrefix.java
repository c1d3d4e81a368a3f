package org.etcdbench.report.imported;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What logs, terminals and mails put before each line: a time, a pod's name, {@code >}. It is told
 * by what stands before a summary of etcd's {@code benchmark}, or before the rule of a table, or by
 * a time before all lines, and taken away.
 */
final class LogPrefix {
  private static final Pattern BEGIN =
      Pattern.compile(
          "(?<prefix>\\s{0,100}+\\S.{0,300}?)(?:Summary|Error distribution|Put summary):\\s*");
  private static final String NEXT = "\\s*(?:Total:\\s.*secs\\..*|\\[\\d+\\]\\s.*)";

  /** A table's rule, and how any other of its lines begins. */
  private static final Pattern RULE =
      Pattern.compile(
          "(?<prefix>[\\s|+:-]{0,100}+[^\\s|+:-].{0,300}?\\s)(?:\\|\\s*:?-{2,}|\\+-{2,}).*");

  private static final String ROW = "\\s*[|+].*";

  /** As docker, kubectl and CI write it. */
  private static final Pattern TIME =
      Pattern.compile(
          "^\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d[\\d.,]*(?:Z|[+-]\\d\\d:?\\d\\d)?(?: |$)");

  private static final Pattern PART = Pattern.compile("\\d+|\\s+|[^\\d\\s]+");

  private LogPrefix() {}

  /** The lines without it. */
  static List<String> removed(List<String> lines) {
    Set<String> prefixes = new LinkedHashSet<>();
    for (int i = 0; i + 1 < lines.size(); i++) {
      Matcher begin = BEGIN.matcher(lines.get(i));
      if (begin.matches()) {
        String form = form(begin.group("prefix"));
        if (lines.get(i + 1).matches(form + NEXT)) {
          prefixes.add(form);
        }
      }
    }
    for (int i = 1; i < lines.size(); i++) {
      Matcher rule = RULE.matcher(lines.get(i));
      if (rule.matches()) {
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
    // blanks at the end of a line are often lost
    Pattern any = Pattern.compile("^(?:" + String.join("|", prefixes) + ")");
    return lines.stream()
        .map(line -> any.matcher(line + " ").replaceFirst("").stripTrailing())
        .toList();
  }

  private static List<String> withoutTimes(List<String> lines) {
    boolean all = lines.stream().allMatch(line -> line.isBlank() || TIME.matcher(line).find());
    return all ? lines.stream().map(line -> TIME.matcher(line).replaceFirst("")).toList() : lines;
  }

  /** The same with any other numbers in it. */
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
