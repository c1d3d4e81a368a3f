package org.etcdbench.report.compare;

import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.stats.LogEstimate;

/** Tells from their start times whether the runs of two results took turns, or ran side by side. */
final class Alternation {
  private Alternation() {}

  /**
   * Whether both rows have several repetitions, and both began each before either began the next.
   * An interruption can leave one row with a repetition more.
   */
  static boolean between(ScenarioResult one, ScenarioResult other) {
    List<RunResult> a = one.runs();
    List<RunResult> b = other.runs();
    int shared = Math.min(a.size(), b.size());
    return shared >= LogEstimate.MIN_RUNS
        && IntStream.range(1, shared)
            .allMatch(
                i ->
                    a.get(i - 1).startedAt().isBefore(b.get(i).startedAt())
                        && b.get(i - 1).startedAt().isBefore(a.get(i).startedAt()));
  }
}
