package org.etcdbench.core.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LongestPauseEffectTest {
  @ParameterizedTest
  @CsvSource({
    "COLLECTION, 36, 1",
    "COLLECTION, 73, 1",
    "COLLECTION, 73, 10",
    "COLLECTION, 73, 1000",
    "SIGNAL, 50, 1",
    "SIGNAL, 150, 1",
    "SIGNAL, 150, 50",
    "SIGNAL, 150, 1000"
  })
  void withholdsAP99ThatOnePauseDecidedWithAnyNumberOfSlots(
      OnePause.Cause cause, long ms, int slots) {
    ScenarioResult row = new OnePause(cause, ms).open(slots);

    assertThat(row.ok().percentileNs(99)).isGreaterThan(20e6);
    assertThat(row.verdict().valid()).isTrue();
    assertThat(row.verdict().withheld()).contains(Slo.Figure.P99).doesNotContain(Slo.Figure.P50);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 50, 1000})
  void withholdsNothingIfTheClusterStalled(int slots) {
    Verdict verdict = new OnePause(OnePause.Cause.CLUSTER, 150).open(slots).verdict();

    assertThat(verdict.valid()).isTrue();
    assertThat(verdict.withheld()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"COLLECTION, 60", "SIGNAL, 120"})
  void withholdsOnlyThePercentileThatAClosedLoadsClientsReach(OnePause.Cause cause, long ms) {
    assertThat(new OnePause(cause, ms).closed().verdict().withheld())
        .containsExactly(Slo.Figure.P999);
  }

  @Test
  void keepsAClosedLoadsFiguresIfTheGeneratorMayHaveWaitedForLocalMembers() {
    assertThat(new OnePause(OnePause.Cause.SIGNAL, 60).closed().verdict().withheld()).isNull();
  }

  @Test
  void withholdsAP99AboveThePauseIfTheBurstAfterItIsSlow() {
    ScenarioResult row = new OnePause(OnePause.Cause.SIGNAL, 60).open(25, 40);

    assertThat(row.ok().percentileNs(99)).isGreaterThan(60e6);
    assertThat(row.verdict().withheld()).contains(Slo.Figure.P99);
  }
}
