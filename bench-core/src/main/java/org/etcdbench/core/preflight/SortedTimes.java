package org.etcdbench.core.preflight;

import static org.etcdbench.core.internal.Units.NS_PER_MS;
import static org.etcdbench.core.internal.Units.NS_PER_US;

import java.util.Arrays;
import java.util.Locale;

/** Measured durations, in order. */
final class SortedTimes {

  private final long[] ns;

  /** Sorts a copy of a non-empty array of nanosecond durations. */
  SortedTimes(long[] ns) {
    if (ns.length == 0) {
      throw new IllegalArgumentException("durations must be >= 1, got: 0");
    }
    this.ns = ns.clone();
    Arrays.sort(this.ns);
  }

  int count() {
    return ns.length;
  }

  /** Returns the nearest-rank percentile, for {@code pct} from 0 to 100. */
  long percentileNs(double pct) {
    int rank = (int) Math.ceil(pct / 100 * ns.length);
    return ns[Math.max(0, rank - 1)];
  }

  /** Formats a duration in microseconds or milliseconds. */
  static String text(long durationNs) {
    return durationNs < NS_PER_MS
        ? String.format(Locale.ROOT, "%.0f µs", durationNs / NS_PER_US)
        : String.format(Locale.ROOT, "%.2f ms", durationNs / NS_PER_MS);
  }
}
