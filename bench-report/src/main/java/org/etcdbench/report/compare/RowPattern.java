package org.etcdbench.report.compare;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Selects rows by label, ignoring case. A pattern with {@code *} or {@code ?} must match the whole
 * label; any other pattern matches a substring.
 *
 * @param text the pattern, not blank
 */
public record RowPattern(String text) {

  public RowPattern {
    Objects.requireNonNull(text, "text is null");
    if (text.isBlank()) {
      throw new IllegalArgumentException("a test pattern must not be blank");
    }
  }

  public boolean matches(String label) {
    String lower = label.toLowerCase(Locale.ROOT);
    String wanted = text.strip().toLowerCase(Locale.ROOT);
    boolean glob = wanted.contains("*") || wanted.contains("?");
    return glob ? Pattern.matches(regex(wanted), lower) : lower.contains(wanted);
  }

  /** Whether any pattern matches the label; true if there are no patterns. */
  public static boolean chooses(List<RowPattern> patterns, String label) {
    return patterns.isEmpty() || patterns.stream().anyMatch(pattern -> pattern.matches(label));
  }

  /**
   * Checks that every pattern matches at least one label.
   *
   * @throws IllegalArgumentException otherwise, listing the labels
   */
  public static void requireMatches(List<RowPattern> patterns, List<String> labels) {
    for (RowPattern pattern : patterns) {
      if (labels.stream().noneMatch(pattern::matches)) {
        throw new IllegalArgumentException(
            "no test matches '"
                + pattern.text()
                + "'; available tests: "
                + labels.stream().distinct().collect(Collectors.joining(", ")));
      }
    }
  }

  private static String regex(String glob) {
    return glob.chars()
        .mapToObj(
            c ->
                switch (c) {
                  case '*' -> ".*";
                  case '?' -> ".";
                  default -> Pattern.quote(Character.toString(c));
                })
        .collect(Collectors.joining());
  }
}
