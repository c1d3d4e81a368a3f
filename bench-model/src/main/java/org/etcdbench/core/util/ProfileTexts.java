package org.etcdbench.core.util;

import java.util.List;

/** Compares the texts of profiles, whose comments can change between releases. */
public final class ProfileTexts {

  private ProfileTexts() {}

  /** Whether the texts are equal, apart from comments, blank lines and line endings. */
  public static boolean haveSameSettings(String one, String other) {
    return significantLines(one).equals(significantLines(other));
  }

  private static List<String> significantLines(String text) {
    return text.lines()
        .map(line -> line.replaceFirst("(^|\\s)#.*", "").stripTrailing())
        .filter(line -> !line.isEmpty())
        .toList();
  }
}
