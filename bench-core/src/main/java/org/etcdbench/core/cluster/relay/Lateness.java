package org.etcdbench.core.cluster.relay;

import java.util.Arrays;

/**
 * Tracks the median lateness of recent timers, which would otherwise add to every delay. Not
 * thread-safe.
 */
final class Lateness {
  private static final int KEPT = 255;

  /** The number of samples between median updates; sorting for each would be too costly. */
  private static final int RENEWED_AFTER = 16;

  private final long[] lastNs = new long[KEPT];
  private long count;
  private long medianNs;

  void add(long lateNs) {
    lastNs[(int) (count % KEPT)] = lateNs;
    count++;
    if (count % RENEWED_AFTER == 0) {
      long[] sorted = Arrays.copyOf(lastNs, (int) Math.min(count, KEPT));
      Arrays.sort(sorted);
      medianNs = sorted[sorted.length / 2];
    }
  }

  /** Returns 0 until there are enough samples. */
  long medianNs() {
    return medianNs;
  }
}
