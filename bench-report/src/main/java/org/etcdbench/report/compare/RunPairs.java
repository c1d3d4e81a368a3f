package org.etcdbench.report.compare;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.stats.LogEstimate;

/** Decides whether the runs of two rows are compared in pairs. */
public final class RunPairs {
  private RunPairs() {}

  /** Estimates other / base from one positive score for each measured run of the two rows. */
  public static Optional<LogEstimate> ratio(
      Comparison.Row base, double[] baseScores, Comparison.Row other, double[] otherScores) {
    return base.source() == other.source() && sameRepetitions(base.result(), other.result())
        ? LogEstimate.paired(baseScores, otherScores)
        : LogEstimate.unpaired(baseScores, otherScores);
  }

  /**
   * Within one result, runs with the same number were measured together or back to back. Imported
   * runs are never paired, because their times are unknown.
   */
  static boolean sameRepetitions(ScenarioResult base, ScenarioResult other) {
    return base.importedRow().isEmpty() && numbers(base).equals(numbers(other));
  }

  /**
   * Whether there are several repetitions, and both rows began each before either began the next.
   */
  static boolean alternated(ScenarioResult base, ScenarioResult other) {
    List<RunResult> a = base.measuredRuns();
    List<RunResult> b = other.measuredRuns();
    return a.size() >= LogEstimate.MIN_RUNS
        && sameRepetitions(base, other)
        && IntStream.range(1, a.size())
            .allMatch(
                i ->
                    a.get(i - 1).startedAt().isBefore(b.get(i).startedAt())
                        && b.get(i - 1).startedAt().isBefore(a.get(i).startedAt()));
  }

  private static List<Integer> numbers(ScenarioResult row) {
    return row.measuredRuns().stream().map(RunResult::run).toList();
  }
}
