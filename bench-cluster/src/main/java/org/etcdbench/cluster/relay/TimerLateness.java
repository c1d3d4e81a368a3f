package org.etcdbench.cluster.relay;

import java.util.Arrays;
import org.etcdbench.core.util.Median;

/**
 * Tracks the median lateness of recent timers, which would otherwise add to every delay. Not
 * thread-safe.
 */
final class TimerLateness {
  private static final int WINDOW_SIZE = 255;

  /** The number of samples between median updates; sorting for each would be too costly. */
  private static final int UPDATE_INTERVAL = 16;

  private final long[] lastNs = new long[WINDOW_SIZE];
  private long count;
  private long medianNs;

  void add(long lateNs) {
    lastNs[(int) (count % WINDOW_SIZE)] = lateNs;
    count++;
    if (count % UPDATE_INTERVAL == 0) {
      medianNs = Median.upper(Arrays.copyOf(lastNs, (int) Math.min(count, WINDOW_SIZE)));
    }
  }

  /** Returns 0 until there are enough samples. */
  long medianNs() {
    return medianNs;
  }
}
