package org.etcdbench.imports;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the cluster size of a table or an output in the lines above it, as in {@code > 7个节点} or
 * {@code ## 5 members}. Lines must be passed in file order, from one thread.
 */
final class Titles {
  /** The level of a line that is not a heading. */
  static final int NO_HEADING = 7;

  /** A few words that are no sentence. */
  private static final Pattern LABEL = Pattern.compile("(?:\\S++\\s++){0,5}\\S++(?<![.。!?])");

  private Optional<StatedSize> last = Optional.empty();
  private int level = NO_HEADING;

  private Optional<StatedSize> mentioned = Optional.empty();

  /** Whether the size is in a label without results so far, so that notes do not end it. */
  private boolean awaitsResults;

  /** Takes a line that may be a title. */
  void take(String line) {
    Optional<StatedSize> mention = mention(line);
    // longer lines are prose, which may mention an unrelated cluster size
    Optional<StatedSize> size = mention.filter(any -> line.length() <= SectionTitles.MAX_CHARS);
    int itsLevel = level(line);
    // a single hash may begin a comment in a shell
    boolean note = awaitsResults && (itsLevel == NO_HEADING || itsLevel == 1);
    if (size.isPresent() || (itsLevel <= level && !note)) {
      last = size;
      level = itsLevel;
      awaitsResults = size.isPresent() && LABEL.matcher(line).matches();
    }
  }

  /** Takes any line of text, and returns its size if it has exactly one. */
  Optional<StatedSize> mention(String line) {
    Optional<StatedSize> size = StatedSize.in(line);
    mentioned = size.or(() -> mentioned);
    return size;
  }

  /** The last size in any line, even if it is too weak to be that of the results below. */
  Optional<StatedSize> mentioned() {
    return mentioned;
  }

  /** The size of the results at the current line. Without a title, they have the previous size. */
  Optional<StatedSize> ofResults() {
    awaitsResults = false;
    return last;
  }

  /** Whether the line is a few words that state a size, such as {@code 7-node cluster}. */
  static boolean isSizeLabel(String line) {
    return LABEL.matcher(line).matches() && StatedSize.in(line).isPresent();
  }

  /** Returns the Markdown heading level. Plain lines rank below all headings. */
  static int level(String text) {
    int hashes = 0;
    while (hashes < text.length() && text.charAt(hashes) == '#') {
      hashes++;
    }
    return hashes == 0 ? NO_HEADING : hashes;
  }
}
