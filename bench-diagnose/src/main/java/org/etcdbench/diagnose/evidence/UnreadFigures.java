package org.etcdbench.diagnose.evidence;

import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Finds pasted figures among the lines of a file that no reader took, such as the results of a
 * query, the legend of a chart or a table of latencies. Stateful.
 */
final class UnreadFigures {
  private static final String NUMBER = "\\d++(?:[.,]\\d++)*+(?:e[+-]?\\d++)?";
  private static final String TIME_UNIT = "\\s?(?:[mun\u00b5\u03bc]?s|secs?|seconds?|毫秒|秒)";

  /** A series without a name, with that of a recording rule, or as promtool prints it. */
  private static final Pattern SERIES =
      Pattern.compile(
          "(?:\\w++:[\\w:]++)?\\{(?:\\w++=.*\\}(?:\\s.*)?|\\}\\s.*\\d.*)|\\w++\\{.*\\} => .*");

  /** The reply of Prometheus's API. */
  private static final Pattern REPLY =
      Pattern.compile("\"resultType\": ?\"(?:vector|matrix|scalar)\"");

  /** A sample of a page of metrics, or its comment. Most of a page has no rule, by design. */
  private static final Pattern OF_PAGE =
      Pattern.compile("# (?:HELP|TYPE) .*|[a-z]++_\\w++(?:\\{.*\\})? \\S++(?: \\d++)?");

  /**
   * Words that announce figures, in this line or the next ones. The lookahead lists their first
   * letters, so that most positions of a line fail at once.
   */
  private static final Pattern CAPTION =
      Pattern.compile(
          "(?i)(?=[pqlfre延耗])(?:\\bp(?:50|9\\d)|percentile|quantile|latenc"
              + "|(?<!no-)f(?:data)?sync|round.trip|\\brtt\\b"
              + "|\\betcd_(?:server|disk|mvcc|network|debugging)_|延迟|耗时)");

  private static final Pattern TIME =
      Pattern.compile(
          "(?<![\\w.,])" + NUMBER + TIME_UNIT + "(?![a-z])|(?<![\\w.])0[.,]\\d++(?!\\.\\d)");

  private static final Pattern ENDS_WITH_NUMBER =
      Pattern.compile(
          "(?:^|[\\s|;,\"])\\d++(?:[.,]\\d++)?(?:e[+-]?\\d++)?(?:" + TIME_UNIT + ")?[\\s|\"*.]*+$");

  /** A member's name or address, and nothing but times or fractions, as in a chart's legend. */
  private static final Pattern LEGEND =
      Pattern.compile(
          "[|\\s\"]*+(?=[^\\s|,;]*\\d)[\\w.:/\\[\\]-]++(?:[\\s|,;\"]++(?:"
              + NUMBER
              + TIME_UNIT
              + "|0[.,]\\d++))++[|\\s\"]*+");

  /** The lines of other programs' logs have a time of day. */
  private static final Pattern CLOCK = Pattern.compile("\\d\\d:\\d\\d:\\d\\d");

  /** The rule of a table, its headings and empty lines may stand between caption and figures. */
  private static final int MAX_LINES_BELOW_CAPTION = 5;

  private static final int MAX_LINE_CHARS = 2000;

  /** Only this much of a reply is searched, because its type precedes its results. */
  private static final int REPLY_HEAD_CHARS = 100;

  private final boolean named;
  private long first;
  private long caption;
  private boolean withinDiskTest;

  /**
   * Prepares to read a file.
   *
   * @param named whether the user named it. The other files of a support bundle are full of figures
   *     that are not about etcd, so only the results of queries count there.
   */
  UnreadFigures(boolean named) {
    this.named = named;
  }

  /** The number of the first line with such a figure. */
  OptionalLong firstLine() {
    return first == 0 ? OptionalLong.empty() : OptionalLong.of(first);
  }

  /** Notes a command, which may be a query, or a Markdown heading that looks like one. */
  void frame(String line, long number) {
    caption = named && isCaption(line) && !OF_PAGE.matcher(line).matches() ? number : 0;
    withinDiskTest = false;
  }

  /** Notes the output of fio, whose many other figures need no rule. Only a command ends it. */
  void diskTest() {
    withinDiskTest = true;
  }

  /** Notes a line of evidence, which ends the figures of a caption. */
  void evidence() {
    caption = 0;
  }

  /** Reads a line without its indent that is no evidence. */
  void read(String line, long number) {
    if (first == 0
        && !line.isEmpty()
        && (isQueryResult(line) || (named && !withinDiskTest && isFigure(line, number)))) {
      first = number;
    }
  }

  private boolean isQueryResult(String line) {
    if (named && REPLY.matcher(line).region(0, Math.min(line.length(), REPLY_HEAD_CHARS)).find()) {
      return true;
    }
    return (named
            || (line.startsWith("{") && !line.startsWith("{\"") && line.contains("instance=")))
        && line.length() <= MAX_LINE_CHARS
        && SERIES.matcher(line).matches();
  }

  private boolean isFigure(String line, long number) {
    if (line.length() > MAX_LINE_CHARS || OF_PAGE.matcher(line).matches()) {
      return false;
    }
    if (caption > 0
        && number - caption <= MAX_LINES_BELOW_CAPTION
        && (ENDS_WITH_NUMBER.matcher(line).find()
            || (TIME.matcher(line).find() && !CLOCK.matcher(line).find()))) {
      return true;
    }
    if (isCaption(line)) {
      caption = number;
      // the numbers of a query are its quantile and its window
      return !line.contains("histogram_quantile")
          && !line.contains("rate(")
          && (TIME.matcher(line).find() || ENDS_WITH_NUMBER.matcher(line).find());
    }
    return LEGEND.matcher(line).matches();
  }

  private static boolean isCaption(String line) {
    return line.length() <= MAX_LINE_CHARS
        && !CLOCK.matcher(line).find()
        && CAPTION.matcher(line).find();
  }
}
