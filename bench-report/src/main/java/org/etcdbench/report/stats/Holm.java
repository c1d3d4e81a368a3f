package org.etcdbench.report.stats;

import java.util.stream.DoubleStream;

/** Holm's correction (1979) for multiple comparisons. */
public final class Holm {
  private Holm() {}

  /** Adjusts one p-value of a family. */
  public static double adjusted(double p, DoubleStream family) {
    double[] sorted = family.sorted().toArray();
    double adjusted = 0;
    for (int i = 0; i < sorted.length && sorted[i] <= p; i++) {
      adjusted = Math.max(adjusted, (sorted.length - i) * sorted[i]);
    }
    return Math.min(1, adjusted);
  }
}
