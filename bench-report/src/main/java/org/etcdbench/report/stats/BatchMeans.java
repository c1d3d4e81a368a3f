package org.etcdbench.report.stats;

import java.util.Arrays;
import org.etcdbench.core.util.Require;

/**
 * Computes batch means of one run. Consecutive samples are autocorrelated, so an interval over them
 * is far too narrow. With 60 samples and a lag-1 correlation of 0.5, ten batches raise the coverage
 * of the 95% interval from 74% to 92%.
 */
public final class BatchMeans {
  public static final int BATCHES = 10;

  /** The minimum number of samples: two per batch. */
  public static final int LEAST_PARTS = 2 * BATCHES;

  private BatchMeans() {}

  /**
   * Returns the means of ten equal batches, dropping leftover samples at the start.
   *
   * @param parts the samples in time order
   * @throws IllegalArgumentException if there are fewer than {@link #LEAST_PARTS}
   */
  public static double[] of(double... parts) {
    Require.atLeast("parts", parts.length, LEAST_PARTS);
    int length = parts.length / BATCHES;
    int first = parts.length - length * BATCHES;
    double[] means = new double[BATCHES];
    Arrays.setAll(
        means,
        batch -> {
          int from = first + batch * length;
          return Arrays.stream(parts, from, from + length).average().orElseThrow();
        });
    return means;
  }
}
