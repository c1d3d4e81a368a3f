package org.etcdbench.core.run.load;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.cluster.Leadership;
import org.etcdbench.core.time.Time;

/** Finds the leader, waiting for any election in progress. */
public final class Elections {
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(100);

  private Elections() {}

  /**
   * Waits until the members agree on a leader.
   *
   * @param hopeless returns true to stop waiting
   * @throws ClusterException if they do not agree in time
   */
  public static Leadership await(ControlPlane control, Time time, BooleanSupplier hopeless)
      throws ClusterException, InterruptedException {
    long deadlineNs = time.nanoTime() + LIMIT.toNanos();
    while (true) {
      try {
        return control.leadership();
      } catch (ClusterException e) {
        if (time.nanoTime() - deadlineNs > 0 || hopeless.getAsBoolean()) {
          throw e;
        }
        time.sleep(POLL);
      }
    }
  }
}
