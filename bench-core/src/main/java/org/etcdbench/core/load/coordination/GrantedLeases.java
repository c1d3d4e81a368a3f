package org.etcdbench.core.load.coordination;

import java.util.Arrays;
import java.util.stream.LongStream;

/** Tracks unrenewed leases that may not have expired yet, for about two TTLs. Thread-safe. */
final class GrantedLeases {
  private static final int FIRST_CAPACITY = 1024;

  private final long ttlNs;
  private long[] recent = new long[FIRST_CAPACITY];
  private int recentCount;
  private long[] older = {};
  private long recentSinceNs;

  GrantedLeases(long ttlNs, long nowNs) {
    this.ttlNs = ttlNs;
    this.recentSinceNs = nowNs;
  }

  synchronized void add(long lease, long nowNs) {
    if (nowNs - recentSinceNs > ttlNs) {
      older = Arrays.copyOf(recent, recentCount);
      recentCount = 0;
      recentSinceNs = nowNs;
    }
    if (recentCount == recent.length) {
      recent = Arrays.copyOf(recent, 2 * recentCount);
    }
    recent[recentCount++] = lease;
  }

  /** Returns the leases that may still exist, the most recent batch first. */
  synchronized LongStream all() {
    long[] newest = Arrays.copyOf(recent, recentCount);
    return LongStream.concat(Arrays.stream(newest), Arrays.stream(older.clone()));
  }
}
