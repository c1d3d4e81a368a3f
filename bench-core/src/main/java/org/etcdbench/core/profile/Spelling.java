package org.etcdbench.core.profile;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Suggests corrections for misspelled words. */
final class Spelling {
  /** The largest edit distance that counts as a typo. */
  private static final int MAX_EDITS = 2;

  private Spelling() {}

  /** Returns the closest candidate, if it is close enough. The first one wins a tie. */
  static Optional<String> nearest(String word, List<String> candidates) {
    return candidates.stream()
        .filter(c -> edits(word, c) <= MAX_EDITS && edits(word, c) < c.length() / 2 + 1)
        .min(Comparator.comparingInt(c -> edits(word, c)));
  }

  /** Returns the Levenshtein distance. */
  static int edits(String a, String b) {
    int[] previous = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      previous[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int[] current = new int[b.length() + 1];
      current[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replaced = previous[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        current[j] = Math.min(replaced, 1 + Math.min(previous[j], current[j - 1]));
      }
      previous = current;
    }
    return previous[b.length()];
  }
}
