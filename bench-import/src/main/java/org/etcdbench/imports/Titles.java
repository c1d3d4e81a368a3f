package org.etcdbench.imports;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds a table's cluster size in the lines above it, as in {@code > 7个节点} or {@code ## 5 members}.
 * Tables must be passed in file order, from one thread.
 */
final class Titles {
  /** Longer lines are prose, which may mention an unrelated cluster size. */
  private static final int MAX_TITLE_CHARS = 80;

  /** The level of a line that is not a heading. */
  static final int NO_HEADING = 7;

  private static final String NUMBERS = "[1-9]|one|three|five|seven|nine|一|三|五|七|九|单";
  private static final Pattern COUNTED =
      Pattern.compile(
          "(?<![\\w.])(?<before>"
              + NUMBERS
              + ")[\\s-]*(?:个|台)?\\s*(?:etcd[\\s-]*)?"
              + Synonyms.MEMBER
              + "|(?:"
              + Synonyms.MEMBER
              + "数?量?|cluster size|集群规模)\\s*[:=]?\\s*(?<behind>"
              + NUMBERS
              + ")(?![\\w.])");
  private static final List<List<String>> WORDS =
      List.of(
          List.of("one", "一", "单"),
          List.of("three", "三"),
          List.of("five", "五"),
          List.of("seven", "七"),
          List.of("nine", "九"));

  private Optional<StatedSize> last = Optional.empty();
  private int level = NO_HEADING;

  /** A cluster size and the line that states it. */
  record StatedSize(int members, TextTable.Line line) {}

  /** Returns the table's cluster size. A table without a title inherits the previous size. */
  Optional<StatedSize> of(TextTable table) {
    table.above().forEach(this::take);
    return last;
  }

  void take(TextTable.Line line) {
    Optional<StatedSize> statedSize = statedSize(line);
    int itsLevel = level(line.text());
    if (statedSize.isPresent() || itsLevel <= level) {
      last = statedSize;
      level = itsLevel;
    }
  }

  /** The cluster size that the lines so far state. */
  Optional<StatedSize> current() {
    return last;
  }

  static boolean statesSize(String text) {
    return statedSize(new TextTable.Line(1, text)).isPresent();
  }

  /** Returns the Markdown heading level. Plain lines rank below all headings. */
  static int level(String text) {
    int hashes = 0;
    while (hashes < text.length() && text.charAt(hashes) == '#') {
      hashes++;
    }
    return hashes == 0 ? NO_HEADING : hashes;
  }

  private static Optional<StatedSize> statedSize(TextTable.Line line) {
    TreeSet<Integer> numbers = new TreeSet<>();
    Matcher matcher = COUNTED.matcher(CellText.heading(line.text()));
    while (matcher.find()) {
      String before = matcher.group("before");
      numbers.add(number(before == null ? matcher.group("behind") : before));
    }
    return numbers.size() == 1 && line.text().length() <= MAX_TITLE_CHARS
        ? Optional.of(new StatedSize(numbers.first(), line))
        : Optional.empty();
  }

  private static int number(String text) {
    for (int i = 0; i < WORDS.size(); i++) {
      if (WORDS.get(i).contains(text)) {
        return 2 * i + 1;
      }
    }
    return Integer.parseInt(text);
  }
}
