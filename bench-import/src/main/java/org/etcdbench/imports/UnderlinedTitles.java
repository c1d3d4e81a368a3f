package org.etcdbench.imports;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Rewrites the underlined titles of reStructuredText and Markdown as headings with {@code #}. */
final class UnderlinedTitles {
  private static final Pattern RULE = Pattern.compile("([=~^\"*+#-])\\1++");

  /** Excludes headings, commands, lines of results, and sentences. */
  private static final Pattern TITLE =
      Pattern.compile("(?![#$]|PASS|FAIL|.*(?:[|\t]|  |etcdctl |/sec:))(?=.*\\p{L}).*[^.。:\\\\]");

  private static final CharMatcher DELIMITER = CharMatcher.anyOf(",;，；");

  private static final CharMatcher DIGIT = CharMatcher.inRange('0', '9');

  private UnderlinedTitles() {}

  /** Returns as many lines, with blank ones in place of the rules around each title. */
  static List<String> asHeadings(List<String> written) {
    List<String> lines = new ArrayList<>(written);
    // in reStructuredText, the order in which the styles first appear gives their levels
    List<String> styles = new ArrayList<>();
    for (int i = 0; i + 1 < lines.size(); i++) {
      String rule = line(lines, i + 1);
      if (!RULE.matcher(rule).matches() || !isTitle(lines, i)) {
        continue;
      }
      boolean overlined = line(lines, i - 1).equals(rule);
      String style = rule.substring(0, overlined ? 2 : 1);
      if (!styles.contains(style)) {
        styles.add(style);
      }
      // in Markdown, hyphens give the second level
      int level = Math.max(styles.indexOf(style) + 1, style.equals("-") ? 2 : 1);
      lines.set(i, "#".repeat(Math.min(level, Titles.NO_HEADING - 1)) + " " + line(lines, i));
      lines.set(i + 1, "");
      if (overlined) {
        lines.set(i - 1, "");
      }
    }
    return lines;
  }

  /** A rule may also follow results, so a title with digits begins a paragraph or fits its rule. */
  private static boolean isTitle(List<String> lines, int index) {
    String text = line(lines, index);
    String above = line(lines, index - 1);
    String rule = line(lines, index + 1);
    return (above.isEmpty()
            || above.equals(rule)
            || text.length() == rule.length()
            || DIGIT.matchesNoneOf(text))
        && text.length() <= SectionTitles.MAX_CHARS
        && TITLE.matcher(text).matches()
        && BenchmarkCall.on(text).isEmpty()
        && EchoedSettings.in(text).isEmpty()
        && !isHeaderRow(text, line(lines, index + 2));
  }

  private static boolean isHeaderRow(String text, String below) {
    int delimiters = DELIMITER.countIn(text);
    return delimiters == 0
        ? Numeral.of(below).isPresent() && Headings.of(text) instanceof Column.Figure
        : delimiters <= DELIMITER.countIn(below)
            && BenchmarkCall.on(below).isEmpty()
            && !Headings.in(Splitter.on(DELIMITER).splitToList(below), Meanings.NONE);
  }

  private static String line(List<String> lines, int index) {
    return index < 0 || index >= lines.size() ? "" : lines.get(index).strip();
  }
}
