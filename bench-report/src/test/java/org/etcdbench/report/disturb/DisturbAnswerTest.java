package org.etcdbench.report.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.WriteAudit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisturbAnswerTest {

  private static final WriteAudit CLEAN =
      new WriteAudit(10, 0, 0, Map.of(), 0, List.of(), List.of("m1"), null);

  private static DisturbAnswer answer(DisturbResult disturbance, Finding... findings) {
    return DisturbAnswer.of(
        new ResultSamples()
            .row(ResultSamples.put(3), 1, 1.6, findings)
            .build()
            .withDisturbance(disturbance));
  }

  @Test
  void writesWithoutAnAuditAreNoResult() {
    DisturbAnswer answer = answer(new DisturbResult(List.of(), null, null, null));

    assertThat(answer.standing()).isEqualTo(DisturbAnswer.Standing.PARTIAL);
    assertThat(answer.sentences())
        .containsExactly("The audit did not run, so it is unknown whether writes were lost.");
  }

  @Test
  void aViolatedLockIsInvalid() {
    DisturbAnswer answer =
        answer(
            new DisturbResult(List.of(), CLEAN, null, null),
            new Finding(Finding.Code.PROMISE_BROKEN, "2 clients held a lock"));

    assertThat(answer.standing()).isEqualTo(DisturbAnswer.Standing.INVALID);
    assertThat(answer.sentences()).contains("PROMISE_BROKEN: 2 clients held a lock.");
  }

  @ParameterizedTest
  @CsvSource({"17.0, took at most 7.0 s", "19.5, took 9.5 s"})
  void aMemberThatIsCurrentAtItsFirstResponseHasOnlyAnUpperBound(
      double caughtUpSeconds, String time) {
    List<SeenChange> seen =
        List.of(
            new SeenChange(11.2, "", SeenChange.Kind.SNAPSHOT_RECEIVED, "m4"),
            new SeenChange(17.0, "", SeenChange.Kind.FIRST_RESPONSE, "m4"),
            new SeenChange(caughtUpSeconds, "", SeenChange.Kind.CAUGHT_UP, "m4"));
    DisturbStep added =
        ResultParts.step("replace@10s", "", 10, 0.1)
            .with(DisturbStep::seen, seen)
            .with(DisturbStep::joined, "m4")
            .build();

    assertThat(answer(new DisturbResult(List.of(added), CLEAN, null, null)).sentences().get(0))
        .contains(time);
    assertThat(JoinTimes.of(List.of(added)).get(0).snapshotSeconds()).hasValue(11.2 - 10);
  }

  @Test
  void readsTheJoinFromTheTextOfAResultWithoutTypedEvents() {
    List<SeenChange> seen =
        List.of(
            new SeenChange(17, "m4 answers", null, null),
            new SeenChange(17, "m4 has caught up", null, null));
    DisturbStep added =
        ResultParts.step("add-member@10s", "m4 joined as a learner", 10, 0.1)
            .with(DisturbStep::seen, seen)
            .build();

    assertThat(answer(new DisturbResult(List.of(added), CLEAN, null, null)).sentences().get(0))
        .contains("3 to 4", "at most 7.0 s");
  }

  @Test
  void aCleanAuditNamesTheMembersThatItSkipped() {
    DisturbAnswer answer =
        answer(new DisturbResult(List.of(), CLEAN.among(List.of("m1", "m2", "m3")), null, null));

    assertThat(answer.standing()).isEqualTo(DisturbAnswer.Standing.RESULT);
    assertThat(answer.sentences().get(0)).contains("not checked: m2, m3");
  }
}
