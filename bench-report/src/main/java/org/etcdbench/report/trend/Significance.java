package org.etcdbench.report.trend;

/** A significance test for adjacent segments of a series. Implementations are stateless. */
interface Significance {

  /** Compares {@code series[from, at)}, which is not empty, with {@code series[at, to)}. */
  Shift compare(double[] series, int from, int at, int to);
}
