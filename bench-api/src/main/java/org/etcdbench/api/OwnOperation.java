package org.etcdbench.api;

import java.util.concurrent.CompletionStage;

/**
 * Your own code as the operation of a benchmark, with the same schedule, deadline and histograms as
 * any other.
 */
@FunctionalInterface
public interface OwnOperation {
  /**
   * Begins one call and returns at once; code that blocks belongs on threads of its own, as with
   * {@link java.util.concurrent.CompletableFuture#runAsync(Runnable,
   * java.util.concurrent.Executor)}.
   *
   * @param index number of the call in its run, from 0
   * @return done when the call is; one that fails, or throws, counts as an error
   */
  CompletionStage<?> call(long index);
}
