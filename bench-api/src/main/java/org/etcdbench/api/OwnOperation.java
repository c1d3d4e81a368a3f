package org.etcdbench.api;

import java.util.concurrent.CompletionStage;

/**
 * A custom operation to benchmark. It uses the same schedule, deadline and histograms as the
 * built-in operations.
 */
@FunctionalInterface
public interface OwnOperation {
  /**
   * Starts one call and returns immediately. Blocking here makes the result invalid; use a {@link
   * BlockingOperation} for such code.
   *
   * @param index the number of the call within its run, starting at 0
   * @return a stage that completes when the call does; a call that fails or throws counts as an
   *     error, and a single {@link AssertionError} makes the test invalid
   */
  CompletionStage<?> call(long index);

  /** An {@link OwnOperation} that uses the result of a {@link SetUp}. */
  @FunctionalInterface
  interface WithState<S> {
    /** See {@link OwnOperation#call}. */
    CompletionStage<?> call(S state, long index);
  }
}
