package org.etcdbench.cli.run;

import java.util.List;
import java.util.Set;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.RowWords;

/** Names the tests of a plan in the words of a report, before they have results. */
public final class TestNames {
  private final RowWords words;

  public TestNames(Plan plan, ScenarioKey... leftOut) {
    this.words =
        RowWords.of(plan.scenarios().stream().map(TestNames::row).toList(), Set.of(leftOut));
  }

  public String of(Scenario test) {
    return words.of(row(test));
  }

  private static ScenarioResult row(Scenario test) {
    return new ScenarioResult(test, List.of(), new Verdict(List.of()), null, null, null);
  }
}
