package org.etcdbench.cli.run;

import java.util.Set;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.RowWords;

/** Names the tests of a plan in the words of a report, before they have results. */
public final class TestNames {
  private final RowWords words;

  public TestNames(Plan plan, ScenarioKey... leftOut) {
    this.words =
        RowWords.of(
            plan.scenarios().stream().map(ScenarioResult::withoutRuns).toList(), Set.of(leftOut));
  }

  public String of(Scenario test) {
    return words.of(ScenarioResult.withoutRuns(test));
  }
}
