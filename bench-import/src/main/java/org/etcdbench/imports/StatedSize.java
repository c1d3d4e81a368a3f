package org.etcdbench.imports;

import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.util.Units;

/**
 * A cluster size that a title, or the name of a file or folder, states.
 *
 * @param text the title or the name; only the size if a command states it
 */
public record StatedSize(int members, String text) {
  /** Empty unless the text has exactly one size. */
  static Optional<StatedSize> in(String text) {
    Set<Integer> sizes = SizeWords.in(text);
    return sizes.size() == 1
        ? Optional.of(
            new StatedSize(sizes.iterator().next(), quotable(text, sizes.iterator().next())))
        : Optional.empty();
  }

  private static String quotable(String text, int members) {
    return ShellSession.isCommand(text)
        ? Units.count(members, "member")
        : Meanings.typable(text.replaceFirst("^#+", ""));
  }
}
