package org.etcdbench.core.run.steady;

import java.util.Arrays;
import org.etcdbench.core.util.Median;

/** Binned medians, which are robust to garbage collection and commit spikes. */
final class Medians {
  private static final int DEFAULT_BIN_SECONDS = 5;
  private static final int MIN_BINS = 12;
  private static final int MAX_BINS = 720;

  private Medians() {}

  /** Returns the bin width: 5 s, adjusted to give 12 to 720 bins, and at least 1 s. */
  static int binSeconds(int seconds) {
    int most = Math.max(1, seconds / MIN_BINS);
    int least = (seconds + MAX_BINS - 1) / MAX_BINS;
    return Math.max(Math.min(DEFAULT_BIN_SECONDS, most), least);
  }

  /**
   * Returns each bin's median, or NaN for an empty bin. Bins align to the end of the series; a
   * leading remainder is dropped.
   */
  static double[] ofBins(double[] values, int binSeconds) {
    double[] medians = new double[values.length / binSeconds];
    int from = values.length - medians.length * binSeconds;
    for (int i = 0; i < medians.length; i++) {
      int begin = from + i * binSeconds;
      medians[i] = Median.of(present(Arrays.copyOfRange(values, begin, begin + binSeconds)));
    }
    return medians;
  }

  /** The values that are not NaN. */
  static double[] present(double[] values) {
    return Arrays.stream(values).filter(value -> !Double.isNaN(value)).toArray();
  }
}
