package org.etcdbench.imports;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A heading or a part of a cell that names a figure and says something else too.
 *
 * @param heading the words that name the figure
 * @param rest the label of a heading, or the number of a cell
 */
record LabeledFigure(String heading, String rest) {
  /** A word; Chinese has no spaces, so each of its characters is one. */
  private static final Pattern WORD = Pattern.compile("\\p{IsHan}|[^\\s\\p{IsHan}()\\[\\]_,:]+");

  /**
   * Words that mean nothing in the name of a figure, but end a label, as in Build A or 1 client.
   */
  private static final Pattern END_OF_LABEL = Pattern.compile(" (?:A|client)\\b");

  /** Bounds the search, which tries every run of words. */
  private static final int MAX_WORDS = 16;

  /** Labels of other quantities, and of figures that are derived from the measured ones. */
  private static final Pattern OTHER_QUANTITY =
      Pattern.compile(
          "(?i).*(?:\\b(?:f?sync|fdatasync|wal|commit|backend|apply|cpu|gc|peer|ping|queue|server|std\\w*|sd|variance|jitter"
              + "|errors?|failed|delta|change|diff\\w*|gain|loss|ratio|speedup|improvement|target|offered|requested|expected|limit"
              + "|min\\w*|max\\w*|peak|lowest|highest|best|worst|median|p\\d+|per|core|[kmg]i?b(?:/s|ps)?)\\b"
              + "|[%\u0394\u00b1]|提升|变化|差|最|峰值|目标).*");

  /** These have a latency of their own, but their throughput in requests is that of a variant. */
  private static final Pattern DEVICE =
      Pattern.compile("(?i).*(?:\\b(?:disk|network|net|io)\\b|磁盘|网络).*");

  private static final Pattern PARTS = Pattern.compile(",\\s|[;，]|\\s/\\s|<br\\s*/?>");

  private static final Pattern NUMBER =
      Pattern.compile(
          "(?<![\\w.])\\d[\\d.,]*+(?: \\d{3}(?!\\d))*+(?:\\.\\d+)?+(?!\\s?%|th)(?:\\s?(?i:"
              + Cells.TIME_UNIT
              + ")(?![\\w/]))?");

  Column column() {
    return Headings.of(heading);
  }

  /** Splits a heading such as {@code Tuned (req/s)} or {@code p99 before (ms)}. */
  static Optional<LabeledFigure> inHeading(String heading) {
    String text = Normalizer.normalize(heading.replaceAll("[*`]", ""), Normalizer.Form.NFKC);
    List<MatchResult> words = WORD.matcher(text).results().limit(MAX_WORDS + 1).toList();
    if (words.size() > MAX_WORDS) {
      return Optional.empty();
    }
    // the fewest words without which the heading is known
    for (int length = 1; length < words.size(); length++) {
      for (int first = 0; first + length <= words.size(); first++) {
        int start = words.get(first).start();
        int end = words.get(first + length - 1).end();
        Matcher suffix = END_OF_LABEL.matcher(text).region(end, text.length());
        end = suffix.lookingAt() ? suffix.end() : end;
        LabeledFigure split =
            new LabeledFigure(
                text.substring(0, start) + " " + text.substring(end), text.substring(start, end));
        if (split.column() instanceof Column.Figure) {
          return Optional.of(split).filter(LabeledFigure::measuresRequests);
        }
      }
    }
    return Optional.empty();
  }

  private boolean measuresRequests() {
    boolean requests =
        column() instanceof Column.Qps && !heading.toLowerCase(Locale.ROOT).contains("iops");
    return !isOtherQuantity(rest) && (requests || !DEVICE.matcher(rest).matches());
  }

  /** Whether a column with this heading has figures of something other than the requests. */
  static boolean isOtherQuantity(String heading) {
    return OTHER_QUANTITY.matcher(heading).matches();
  }

  /** Splits a cell such as {@code 210/s, p99 12.5 ms}; empty unless each part names its figure. */
  static List<LabeledFigure> inCell(String cell) {
    List<LabeledFigure> figures = new ArrayList<>();
    for (String part : PARTS.split(cell.replaceAll("[*`]", "").replace('\u00b5', '\u03bc'), -1)) {
      Matcher number = NUMBER.matcher(part);
      if (!number.find()) {
        return List.of();
      }
      String name =
          (part.substring(0, number.start()) + " " + part.substring(number.end())).strip();
      LabeledFigure figure = new LabeledFigure(name.replaceFirst("^/", "req/"), number.group());
      if (!(figure.column() instanceof Column.Figure)
          || figures.stream().anyMatch(other -> other.column().equals(figure.column()))) {
        return List.of();
      }
      figures.add(figure);
    }
    return figures;
  }
}
