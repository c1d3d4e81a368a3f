package org.etcdbench.report.scaleout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.report.scaleout.PredictionCheck.Resemblance;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;

@QuickSystemTest
class PredictionCheckTest {
  private static final ClosedLoad ONE = new ClosedLoad(1, 1);
  private static final BenchResult BEFORE = new WriteSamples().row(ONE, 4, 3, 3, 3, 28, 28).build();

  private static MembershipPlan plan(
      List<String> removed, List<String> replaced, Optional<String> leader) {
    List<Double> syncMs = replaced.isEmpty() ? List.of() : List.of(3.0);
    NewMembers joining = NewMembers.of(syncMs, List.of(), OptionalDouble.empty());
    return new MembershipPlan(
        List.of(), joining, removed, replaced, leader, OptionalDouble.empty());
  }

  private static MembershipPlan removing(String... members) {
    return plan(List.of(members), List.of(), Optional.empty());
  }

  private static MembershipPlan ledBy(String member) {
    return plan(List.of(), List.of(), Optional.of(member));
  }

  private static MembershipPlan replacing(String member) {
    return plan(List.of(), List.of(member), Optional.empty());
  }

  /** Saves a prediction for each plan, the oldest first, and checks them against the outcome. */
  private static PredictionCheck check(WriteSamples after, MembershipPlan... plans)
      throws IOException {
    String text = "[]";
    for (MembershipPlan plan : plans) {
      text =
          SavedPredictions.parse(text)
              .with(new SavedForecast(Forecaster.predict(BEFORE, plan), List.of()));
    }
    return SavedPredictions.parse(text).check(BEFORE, after.build()).get(0);
  }

  @Test
  void choosesThePredictionForTheMembersThatLeft() throws IOException {
    PredictionCheck check =
        check(new WriteSamples().row(ONE, 4, 3, 3, 3), removing("m5", "m4"), removing("m2", "m3"));

    assertThat(check.predicted().assumed().orElseThrow().leaving()).containsExactly("m4", "m5");
    assertThat(check.resemblance()).isEqualTo(Resemblance.SAME);
  }

  @Test
  void choosesThePredictionForTheMemberThatLeads() throws IOException {
    WriteSamples after =
        new WriteSamples().named("m2", "m1", "m3", "m4", "m5").row(ONE, 4, 3, 3, 3, 28, 28);

    assertThat(check(after, ledBy("m2"), ledBy("m5")).change()).isEqualTo("led by m2");
    assertThat(check(after, ledBy("m5"), replacing("m4")).resemblance())
        .isEqualTo(Resemblance.OTHER_LEADER);
  }

  @Test
  void recognizesAReplacementThatKeptTheName() throws IOException {
    WriteSamples after = new WriteSamples().replaced("m4").row(ONE, 4, 3, 3, 3, 9, 28);

    PredictionCheck check = check(after, replacing("m4"), replacing("m5"), ledBy("m1"));

    assertThat(check.change()).isEqualTo("with m4 replaced");
    assertThat(check.actual().orElseThrow().joinedSyncMs()).hasValue(9);
  }

  @Test
  void saysInWhichDirectionThePredictionMissed() throws IOException {
    PredictionCheck slower = check(new WriteSamples().row(ONE, 12, 3, 3, 3), removing("m4", "m5"));
    PredictionCheck faster = check(new WriteSamples().row(ONE, 1, 3, 3, 3), removing("m4", "m5"));

    assertThat(PredictionCheckView.verdicts(List.of(slower)).get(0))
        .contains("worse")
        .doesNotContain("better");
    assertThat(PredictionCheckView.verdicts(List.of(faster)).get(0))
        .contains("better")
        .doesNotContain("worse");
  }

  @Test
  void namesEachAssumptionThatDidNotHold() throws IOException {
    WriteSamples after =
        new WriteSamples().named("m2", "m1", "m3", "m4", "m6").row(ONE, 4, 3, 3, 3, 28, 15);
    StringBuilder text = new StringBuilder();

    new TerminalWriter(400, false)
        .writeSummary(PredictionCheckView.of(List.of(check(after, replacing("m4")))), text);

    assertThat(text.toString().replace('\n', ' '))
        .containsPattern("m4 .*leave.* m5 ")
        .containsPattern("m1 .*lead.* m2 ")
        .containsPattern("3.0 ms .* 15 ms");
  }
}
