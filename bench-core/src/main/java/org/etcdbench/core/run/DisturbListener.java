package org.etcdbench.core.run;

import java.time.Duration;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.scenario.Database;

/** Told how a cluster is disturbed, by the thread that does it. */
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

  /** All loads run. */
  default void loadStarted() {}

  /**
   * A step is done, or could not be.
   *
   * @param step without what clients noticed: that is known when the next one begins
   */
  default void stepEnded(DisturbStep step) {}

  /** A member did something by itself, or somebody did it to the cluster. */
  default void seen(SeenChange change) {}

  /** Other clients have to wait, so the load is paused; why, as a sentence. */
  default void paused(String why) {}

  /** Nothing more is done; the load goes on for so long. */
  default void calm(Duration length) {}

  /** Members are asked for the writes that they had acknowledged. */
  default void auditStarted() {}
}
