package org.etcdbench.report.chart;

import java.util.List;
import java.util.stream.Stream;

/** Selects the charts that can share a scale. */
final class Neighbors {
  private Neighbors() {}

  /** The chart itself, and the neighbors of its kind. */
  static <T extends Chart> Stream<T> alike(Class<T> kind, T chart, List<Chart> neighbors) {
    return Stream.concat(
        Stream.of(chart), neighbors.stream().filter(kind::isInstance).map(kind::cast));
  }
}
