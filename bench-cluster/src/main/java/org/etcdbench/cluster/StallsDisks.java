package org.etcdbench.cluster;

import java.time.Duration;

/** Cluster changes that can hold a member's disk syncs. */
public interface StallsDisks {
  /**
   * Holds the member's syncs for this long, counted from the next one, and then returns. Calls
   * {@code began} when that sync is held.
   */
  void stall(String member, Duration length, Runnable began)
      throws ClusterException, InterruptedException;
}
