package org.etcdbench.core.result;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The numerator and the denominator of an error rate.
 *
 * @param attempts see {@link IterationResult#attempts}
 */
public record ErrorCount(long errors, long attempts) {
  private static final ErrorCount NONE = new ErrorCount(0, 0);

  public static ErrorCount ofIterations(List<IterationResult> iterations) {
    return iterations.stream()
        .map(one -> new ErrorCount(one.errors(), one.attempts()))
        .reduce(NONE, ErrorCount::plus);
  }

  /**
   * Counts the runs of one test. A run that resuming dropped counts instead of its replacement if
   * it had more errors. Counting both would dilute them.
   */
  public static ErrorCount of(List<RunResult> runs) {
    ErrorCount total = NONE;
    for (RunResult run : runs) {
      Map<Integer, ErrorCount> byRepetition = new HashMap<>();
      byRepetition.put(run.run(), ofIterations(run.measured()));
      for (ReplacedRun dropped : run.replacedRuns()) {
        ErrorCount worst = byRepetition.getOrDefault(dropped.run().run(), NONE);
        dropped
            .evidence()
            .filter(kept -> kept.errors() > worst.errors)
            .map(kept -> inPlaceOf(run, dropped.run(), kept))
            .ifPresent(count -> byRepetition.put(dropped.run().run(), count));
      }
      total = byRepetition.values().stream().reduce(total, ErrorCount::plus);
    }
    return total;
  }

  /** A run that was cut short counts as if it had gone on without further errors. */
  private static ErrorCount inPlaceOf(RunResult replacement, RunResult run, ReplacedRun.Kept kept) {
    long attempts = ofIterations(run.measured()).attempts;
    return new ErrorCount(
        kept.errors(),
        kept.whole()
            ? attempts
            : Math.max(attempts, ofIterations(replacement.measured()).attempts));
  }

  private ErrorCount plus(ErrorCount other) {
    return new ErrorCount(errors + other.errors, attempts + other.attempts);
  }
}
