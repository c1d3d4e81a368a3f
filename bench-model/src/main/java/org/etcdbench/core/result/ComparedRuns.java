package org.etcdbench.core.result;

import java.util.List;

/**
 * The figures that pair one side of a comparison with the other, run by run.
 *
 * @param byTest one summary for each measured run, for each of the summary's scenarios in order
 */
public record ComparedRuns(List<List<ScenarioSummary>> byTest) {
  public ComparedRuns {
    byTest = byTest.stream().<List<ScenarioSummary>>map(List::copyOf).toList();
  }

  static ComparedRuns of(List<ScenarioResult> rows, boolean withService) {
    return new ComparedRuns(rows.stream().map(row -> eachRun(row, withService)).toList());
  }

  private static List<ScenarioSummary> eachRun(ScenarioResult row, boolean withService) {
    return row.measuredRuns().stream()
        .map(run -> ScenarioResult.judged(row.scenario(), List.of(run), row.verdict()))
        .map(alone -> ScenarioSummary.of(alone, withService))
        .toList();
  }
}
