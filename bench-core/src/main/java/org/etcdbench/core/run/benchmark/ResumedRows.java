package org.etcdbench.core.run.benchmark;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DroppedRun;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.run.scenario.MeasuredRows;

/**
 * The rows of repetitions that were measured one after the other, judged together with the runs
 * that resuming dropped.
 *
 * @param withoutRow the dropped runs of tests that have no other run yet
 */
public record ResumedRows(List<ScenarioResult> rows, List<DroppedRun> withoutRow) {
  public ResumedRows {
    rows = List.copyOf(rows);
    withoutRow = List.copyOf(withoutRow);
  }

  /**
   * Merges and judges the rows.
   *
   * @param dropped all dropped runs, including those that the repetitions hold already
   */
  public static ResumedRows of(Plan plan, List<BenchResult> repetitions, List<DroppedRun> dropped) {
    if (repetitions.isEmpty()) {
      return new ResumedRows(List.of(), dropped);
    }
    MeasuredRows rows = Forks.merged(plan, repetitions.get(0).environment(), repetitions);
    List<DroppedRun> withoutRow = new ArrayList<>();
    for (DroppedRun run : dropped) {
      if (!rows.attach(run)) {
        withoutRow.add(run);
      }
    }
    return new ResumedRows(rows.judged(), withoutRow);
  }
}
