package org.etcdbench.core.disturb;

import java.time.Duration;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.scenario.Database;

/** Receives the progress of a disturbance, on the thread that runs it. */
public interface DisturbListener {
  /**
   * New members are about to start for a run of the script.
   *
   * @param variant the index of the compared configuration; 0 if there is only one
   * @param run its number, from 1 to {@code runs}
   */
  default void runStarted(int variant, int run, int runs) {}

  /** The members of the run that has just started get this database. */
  default void databaseChosen(Database database) {}

  /** Called once all loads have started. */
  default void loadStarted() {}

  /**
   * Called when a stall holds its first sync, with the time since the load started and a
   * description.
   */
  default void stallStarted(double atSeconds, String what) {}

  /**
   * Called when a step finishes or fails.
   *
   * @param step the step, without its client impact, which is not known yet
   */
  default void stepEnded(DisturbStep step) {}

  /** Called when a change in the cluster is observed. */
  default void seen(SeenChange change) {}

  /** Called when the load pauses to protect other clients, with the reason as a sentence. */
  default void paused(String why) {}

  /** Called after the last event, with the remaining duration of the load. */
  default void calm(Duration length) {}

  /** Called when the audit for lost writes starts. */
  default void auditStarted() {}
}
