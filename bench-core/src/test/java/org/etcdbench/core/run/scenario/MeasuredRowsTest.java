package org.etcdbench.core.run.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.verdict.Judge;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeasuredRowsTest {
  private static final Scenario SMALL = Scenarios.put(3, 1);
  private static final Scenario LARGE = Scenarios.put(7, 1);
  private static final Finding LOST = new Finding(Code.MEMBER_LOST, "m2 is gone");

  private final MeasuredRows rows = new MeasuredRows(new Judge(0, false), List.of(SMALL, LARGE));

  private static RunResult run(int number) {
    return ResultParts.run(List.of())
        .with(RunResult::run, number)
        .with(RunResult::position, number)
        .build();
  }

  @Test
  void hasTheRowsThatHaveRunsInTheOrderOfThePlan() {
    assertThat(rows.judged()).isEmpty();

    rows.add(LARGE, run(1));
    rows.add(SMALL, run(2));

    assertThat(rows.judged()).extracting(ScenarioResult::scenario).containsExactly(SMALL, LARGE);
  }

  @Test
  void judgesARowAnewOnlyWhenItHasChanged() {
    rows.add(SMALL, run(1));
    rows.add(LARGE, run(1));
    List<ScenarioResult> before = rows.judged();

    rows.replaceLast(LARGE, new MeasuredRun(run(1).with(LOST), List.of()));

    List<ScenarioResult> after = rows.judged();
    assertThat(after.get(0)).isSameAs(before.get(0));
    assertThat(after.get(1).verdict().label()).isEqualTo("MEMBER_LOST");
    assertThat(before.get(1).verdict().label()).isEqualTo("VALID");
  }

  @Test
  void addsAFindingToTheRunsThatItConcerns() {
    rows.add(SMALL, run(1));
    rows.add(SMALL, run(2));
    rows.add(LARGE, run(1));

    rows.note(LOST, run -> run.run() == 2);

    assertThat(rows.judged())
        .extracting(row -> row.verdict().label())
        .containsExactly("MEMBER_LOST", "VALID");
    assertThat(rows.judged().get(0).runs().get(0).findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"DATA_DIFFERS, DATA_DIFFERS", "PROMISE_BROKEN, PROMISE_BROKEN", "MEMBER_LOST, VALID"})
  void onlyAViolatedGuaranteeOnOneCpuInvalidatesTheTest(Code found, String verdict) {
    rows.add(SMALL, run(1));
    rows.addOnOneCpu(SMALL, run(1).with(new Finding(found, "found")));

    assertThat(rows.judged().get(0).verdict().label()).isEqualTo(verdict);
  }
}
