package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.Optional;
import org.etcdbench.core.result.CapacityEstimate;

/** Decides which rate is tried next, by what earlier trials have shown. */
public interface Search {
  /** The next trial; empty if the answer is known, or the time is over. */
  Optional<Proposal> next();

  /**
   * A trial has been carried out.
   *
   * @param took with all that it needed besides, as the wait until the cluster had recovered
   */
  void ended(Trial trial, Duration took);

  /** A trial took this long but does not count, so the search proposes it again if time allows. */
  default void skipped(Duration took) {}

  /** What is known so far. */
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
