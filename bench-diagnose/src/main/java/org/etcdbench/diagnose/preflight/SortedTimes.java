package org.etcdbench.diagnose.preflight;

import java.util.Arrays;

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
}
