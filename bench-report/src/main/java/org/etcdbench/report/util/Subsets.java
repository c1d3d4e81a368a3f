package org.etcdbench.report.util;

import java.util.List;
import java.util.stream.IntStream;

/** Chooses the items to show if there are too many. */
public final class Subsets {
  private Subsets() {}

  /** All items, or else the first, the last and evenly spaced ones, {@code max} in all. */
  public static <T> List<T> spread(List<T> items, int max) {
    return items.size() <= max
        ? items
        : IntStream.range(0, max)
            .mapToObj(i -> items.get((int) ((long) i * (items.size() - 1) / (max - 1))))
            .toList();
  }

  public static <T> List<T> first(List<T> items, int max) {
    return items.subList(0, Math.min(max, items.size()));
  }
}
