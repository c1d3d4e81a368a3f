package org.etcdbench.core.run.benchmark;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.run.Session;
import org.jspecify.annotations.Nullable;

/**
 * Executes the runs of a plan. Each run reports a partial result before and after cleanup, and an
 * interruption or failure still returns everything measured so far.
 *
 * @param repetition the repetition to run, starting at 1; null to run all
 * @see Forks
 */
public record Benchmark(
    Plan plan, Session session, @Nullable Integer repetition, Replacements replacements) {

  /** Creates a benchmark of all repetitions. */
  public Benchmark(Plan plan, Session session) {
    this(plan, session, null, Replacements.of(plan, test -> plan.maxReplacements()));
  }

  /**
   * The outcome of a benchmark.
   *
   * @param failure the user-facing error message; null if there was no failure
   */
  public record End(BenchResult result, @Nullable String failure) {
    /** Returns the user-facing error message, if the benchmark failed. */
    public Optional<String> failed() {
      return Optional.ofNullable(failure);
    }
  }

  /** Runs the benchmark. If interrupted, returns the results so far. */
  public End run() {
    return InTurn.run(List.of(this)).get(0);
  }

  /** Starts the benchmark with all of its repetitions. */
  Execution begin(boolean alone) {
    Execution execution = new Execution(this, alone);
    IntStream.rangeClosed(1, plan.repetitions())
        .filter(run -> repetition == null || run == repetition)
        .forEach(execution::add);
    return execution;
  }

  /** Starts one variant of a comparison with its first repetition; the caller may add more. */
  Execution beginFirstRepetition() {
    Execution execution = new Execution(this, /* alone= */ false);
    execution.addRepetition(1, plan.repetitions());
    return execution;
  }
}
