package org.etcdbench.core.cluster.internal;

import java.time.Duration;
import org.etcdbench.core.cluster.ClusterException;

/** Cluster changes that can hold a member's disk syncs. */
public interface StallsDisks {
  /**
   * Holds the member's syncs for this long, counted from the next one, and then returns. Calls
   * {@code began} when that sync is held.
   */
  void stall(String member, Duration length, Runnable began)
      throws ClusterException, InterruptedException;
}
