package org.etcdbench.report.scaleout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.report.summary.FaultTolerance;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;

@QuickSystemTest
class LearnersTest {
  private static final ClosedLoad ONE = new ClosedLoad(1, 1);

  /** Three fast voters and two slow learners. */
  private static final BenchResult HALFWAY =
      new WriteSamples().learners(2).row(ONE, 4, 3, 3, 3, 28, 28).build();

  private static List<Forecast.Size> sizes(int members, NewMembers joining) {
    return Forecaster.predict(HALFWAY, MembershipPlan.of(List.of(members), joining))
        .tests()
        .get(0)
        .sizes();
  }

  private static List<Double> joiningSyncMs(Forecast.Size size) {
    return size.assumed().orElseThrow().joiningSyncMs();
  }

  @Test
  void startsFromTheVoters() {
    assertThat(
            Forecaster.predict(HALFWAY, MembershipPlan.of(List.of(5), NewMembers.EQUAL)).members())
        .isEqualTo(3);
    assertThatIllegalArgumentException().isThrownBy(() -> sizes(3, NewMembers.EQUAL));
  }

  @Test
  void promotesLearnersWithTheirMeasuredDisks() {
    assertThat(sizes(5, NewMembers.EQUAL))
        .map(LearnersTest::joiningSyncMs)
        .containsExactly(List.of(28.0, 28.0));
    assertThat(sizes(4, NewMembers.EQUAL))
        .map(LearnersTest::joiningSyncMs)
        .containsExactly(List.of(28.0));
  }

  @Test
  void expectsThatFurtherMembersMayBeAsSlowAsTheLearners() {
    List<Forecast.Size> sizes = sizes(7, NewMembers.EQUAL);

    assertThat(sizes).extracting(Forecast.Size::newMembers).containsExactly("fast", "slow");
    assertThat(sizes.get(1).latencyMs().orElseThrow().value()).isCloseTo(29, withinPercentage(2));
  }

  @Test
  void leavesLearnersOutIfTheNewMembersAreDescribed() {
    assertThat(sizes(5, NewMembers.of(List.of(10.0), List.of(), OptionalDouble.empty())))
        .map(LearnersTest::joiningSyncMs)
        .containsExactly(List.of(10.0, 10.0));
  }

  @Test
  void addsNoMemberWhenOnlyTheLeaderChanges() {
    MembershipPlan plan =
        new MembershipPlan(
            List.of(),
            NewMembers.EQUAL,
            List.of(),
            List.of(),
            Optional.of("m2"),
            OptionalDouble.empty());

    assertThat(Forecaster.predict(HALFWAY, plan).tests().get(0).sizes())
        .extracting(Forecast.Size::members)
        .containsExactly(3);
  }

  @Test
  void countsNoLearnerTowardTheToleratedFailures() {
    assertThat(FaultTolerance.of(HALFWAY.scenarios())).contains("1 member failure");
    assertThat(FaultTolerance.voters(List.of("3", "5"), HALFWAY.scenarios()))
        .containsExactly("3", "3");
  }
}
