package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.Optional;
import org.etcdbench.core.result.CapacityEstimate;

/** Chooses the next rate from the results of earlier trials. */
public interface Search {
  /** The next trial; empty if the answer is known, or the time is over. */
  Optional<Proposal> next();

  /**
   * Records a finished trial.
   *
   * @param took the total time, including overhead such as recovery
   */
  void ended(Trial trial, Duration took);

  /** A trial took this long but does not count, so the search proposes it again if time allows. */
  default void skipped(Duration took) {}

  /**
   * Notes that this rate cannot be tested, for a reason other than the cluster's speed, and that no
   * higher one can.
   *
   * @return whether the search can continue with lower rates
   */
  default boolean staysBelow(double perSec) {
    return false;
  }

  Bounds bounds();

  /** The capacity with its interval; empty until one trial has met the targets and one has not. */
  default Optional<CapacityEstimate> estimate() {
    return Optional.empty();
  }

  /** Whether the capacity is known as precisely as was asked, however far apart the bounds are. */
  default boolean settled() {
    return false;
  }
}
