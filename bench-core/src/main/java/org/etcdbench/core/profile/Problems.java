package org.etcdbench.core.profile;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Collects profile errors, ignoring duplicates. Not thread-safe. */
final class Problems {
  /** Control characters, which could split a message or affect the terminal. */
  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

  private final Set<Problem> found = new LinkedHashSet<>();

  void add(SourceLocation place, String what) {
    found.add(new Problem(place, CONTROL.matcher(what).replaceAll("?")));
  }

  /** Throws an exception with all problems, sorted by location, if there are any. */
  void throwIfAny() {
    if (!found.isEmpty()) {
      throw new ProfileException(
          found.stream().sorted(Comparator.comparing(Problem::place)).toList());
    }
  }
}
