package org.etcdbench.core.profile;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Collects profile errors, ignoring duplicates. Not thread-safe. */
final class Problems {
  /** Control characters, which could split a message or affect the terminal. */
  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

  private final Set<Found> found = new LinkedHashSet<>();

  private record Found(SourceLocation place, String what) {}

  void add(SourceLocation place, String what) {
    found.add(new Found(place, CONTROL.matcher(what).replaceAll("?")));
  }

  boolean none() {
    return found.isEmpty();
  }

  /** Throws an exception with all problems, sorted by location, if there are any. */
  void throwIfAny() throws ProfileException {
    if (!none()) {
      throw new ProfileException(sorted());
    }
  }

  private List<Problem> sorted() {
    return found.stream()
        .sorted(Comparator.comparing(Found::place))
        .map(f -> new Problem(f.place().where(), f.what()))
        .toList();
  }
}
