package org.etcdbench.core.capacity;

import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.scenario.Scenario;

/** Receives the progress of capacity searches, on the thread that runs them. */
public interface CapacityListener {
  /**
   * Called when a search starts.
   *
   * @param position its position among all searches, starting at 1
   */
  default void searchStarted(Scenario scenario, int position, int total) {}

  /** Called when a trial starts, with the bounds known so far. */
  default void trialStarted(Proposal trial, Bounds known) {}

  /** Called when the search starts waiting for the cluster to recover from an overload. */
  default void recovering() {}

  default void trialEnded(CapacityTrial trial) {}

  default void searchEnded(CapacityResult result) {}
}
