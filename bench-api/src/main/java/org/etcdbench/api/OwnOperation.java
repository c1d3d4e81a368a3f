package org.etcdbench.api;

import java.util.concurrent.CompletionStage;

/**
 * A custom operation to benchmark. It uses the same schedule, deadline and histograms as the
 * built-in operations.
 */
@FunctionalInterface
public interface OwnOperation {
  /**
   * Starts one call and returns immediately. Run blocking code on separate threads, for example
   * with {@link java.util.concurrent.CompletableFuture#runAsync(Runnable,
   * java.util.concurrent.Executor)}.
   *
   * @param index the number of the call within its run, starting at 0
   * @return a stage that completes when the call does; a call that fails or throws counts as an
   *     error
   */
  CompletionStage<?> call(long index);
}
