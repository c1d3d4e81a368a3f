package org.etcdbench.report.compare;

import java.util.List;
import java.util.Optional;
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

  /** Whether two results measured the same repetitions in turn. */
  static boolean alternated(ScenarioResult base, ScenarioResult other) {
    return base.measuredRuns().size() >= LogEstimate.MIN_RUNS
        && sameRepetitions(base, other)
        && Alternation.between(base, other);
  }

  private static List<Integer> numbers(ScenarioResult row) {
    return row.measuredRuns().stream().map(RunResult::run).toList();
  }
}
