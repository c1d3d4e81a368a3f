package org.etcdbench.core.run.benchmark;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.run.scenario.HeldCluster;

/** Decides how every kind of benchmark ends after an exception. */
public final class Failures {
  private Failures() {}

  /**
   * Ends with the results so far, and says what the cleanup has left behind.
   *
   * @param failure the clusters must already have been {@linkplain HeldCluster#closeAfter closed}
   *     with it
   * @param result builds the result with its final status
   */
  public static Benchmark.End end(Exception failure, Function<Status, BenchResult> result) {
    Optional<String> left = leftBehind(failure);
    return isInterruption(failure)
        ? new Benchmark.End(result.apply(Status.INTERRUPTED), left.orElse(null))
        : new Benchmark.End(
            result.apply(Status.FAILED), failure.getMessage() + left.map("; "::concat).orElse(""));
  }

  /**
   * Whether an interrupt caused a failure. An interrupted RPC throws {@link ClusterException} and
   * sets the thread's interrupt status, which this clears so that the result can be saved.
   */
  public static boolean isInterruption(Exception failure) {
    return failure instanceof InterruptedException || Thread.interrupted();
  }

  /** Describes the cleanup errors that a failure has suppressed. */
  public static Optional<String> leftBehind(Exception failure) {
    return Stream.of(failure.getSuppressed())
        .map(suppressed -> String.valueOf(suppressed.getMessage()))
        .reduce((first, next) -> first + "; " + next);
  }
}
