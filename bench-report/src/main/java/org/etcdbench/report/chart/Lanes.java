package org.etcdbench.report.chart;

import java.util.Arrays;
import java.util.OptionalInt;

/** Assigns each label above a chart to the first row in which it fits. */
final class Lanes {
  private static final double GAP = 8;

  private final double[] ends;

  Lanes(int lanes) {
    ends = new double[lanes];
    Arrays.fill(ends, Double.NEGATIVE_INFINITY);
  }

  /** Reserves a span and returns its lane index; empty if none is free. Call from left to right. */
  OptionalInt take(double from, double to) {
    for (int lane = 0; lane < ends.length; lane++) {
      if (from >= ends[lane] + GAP) {
        ends[lane] = to;
        return OptionalInt.of(lane);
      }
    }
    return OptionalInt.empty();
  }
}
