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

  /** The value that all elements share; empty if they differ or there are none. */
  public static String common(Stream<String> values) {
    List<String> distinct = values.distinct().toList();
    return distinct.size() == 1 ? distinct.get(0) : "";
  }
}
