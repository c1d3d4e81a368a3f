package org.etcdbench.core.result;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.api.Test;

/** The tolerance for a busy machine must not hide a broken feature. */
class BusyMachineTest {
  private static ScenarioResult withTimeouts(Code... codes) {
    Scenario puts = ResultSamples.put(3);
    return ResultParts.row(
        puts,
        List.of(new ResultSamples().run(puts, 1, 1.0, 5)),
        new Verdict(Stream.of(codes).map(code -> new Finding(code, "text")).toList()));
  }

  @Test
  void excusesTimeoutsDuringAnElection() {
    assertThatCode(
            () -> BusyMachine.isTheOnlyExcuseOf(withTimeouts(Code.ERRORS, Code.LEADER_CHANGED)))
        .doesNotThrowAnyException();
  }

  @Test
  void rejectsTimeoutsWithoutAStall() {
    assertThatThrownBy(
            () -> BusyMachine.isTheOnlyExcuseOf(withTimeouts(Code.ERRORS, Code.GENERATOR_LIMITED)))
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void rejectsOtherFaultsDuringAnElection() {
    assertThatThrownBy(
            () ->
                BusyMachine.isTheOnlyExcuseOf(withTimeouts(Code.DATA_DIFFERS, Code.LEADER_CHANGED)))
        .isInstanceOf(AssertionError.class);
  }
}
