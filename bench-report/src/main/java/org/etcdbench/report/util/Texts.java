package org.etcdbench.report.util;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Combines strings, of which an empty one stands for a missing value. */
public final class Texts {
  private Texts() {}

  /** Joins the non-empty parts. */
  public static String join(String separator, String... parts) {
    return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(separator));
  }

  /** Ends a summary's sentence with the first of these names, and the number of the others. */
  public static String firstOf(List<String> names, int maxNamed) {
    int named = names.size() > maxNamed ? maxNamed - 1 : names.size();
    return String.join("; ", names.subList(0, named))
        + (named < names.size()
            ? "; and " + (names.size() - named) + " more, which --full lists."
            : ".");
  }

  /** The value that all elements share; empty if they differ or there are none. */
  public static String common(Stream<String> values) {
    List<String> distinct = values.distinct().toList();
    return distinct.size() == 1 ? distinct.get(0) : "";
  }
}
