package org.etcdbench.imports;

import java.util.Optional;
import java.util.Set;

/**
 * A cluster size that a title, or the name of a file or folder, states.
 *
 * @param text the title or the name
 */
public record StatedSize(int members, String text) {
  /** Empty unless the text has exactly one size. */
  static Optional<StatedSize> in(String text) {
    Set<Integer> sizes = SizeWords.in(text);
    return sizes.size() == 1
        ? Optional.of(
            new StatedSize(sizes.iterator().next(), Meanings.typable(text.replaceFirst("^#+", ""))))
        : Optional.empty();
  }
}
