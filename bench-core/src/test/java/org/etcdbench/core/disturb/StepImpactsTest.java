package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import org.assertj.core.api.ListAssert;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;
import org.junit.jupiter.api.Test;

class StepImpactsTest {

  private final SimulatedDisturbance run = new SimulatedDisturbance(60);

  private ListAssert<Conclusion> assertConclusions() {
    return assertThat(run.effects().stream().map(StepEffect::conclusion).toList());
  }

  @Test
  void anElectionIsAttributedToTheKillAndTheErrorsUntilTheRestartAreNotBlamedOnTheRestart() {
    run.step(20).stall(20, 1.2).down(20, 41).step(40);

    assertConclusions().containsExactly(Conclusion.EFFECT, Conclusion.NO_EFFECT);
    StepEffect kill = run.effects().get(0);
    assertThat(kill.check(Figure.GAP_MS).value()).isCloseTo(1200, within(5.0));
    assertThat(kill.check(Figure.GAP_MS).undisturbed()).as("with a member down").isEqualTo(20);
    assertThat(kill.check(Figure.ERRORS).value())
        .as("all but the one in flight at the restart")
        .isEqualTo(666);
  }

  @Test
  void aStallLikeThoseBeforeTheStepIsNoEffect() {
    run.stall(10, 0.06).step(20).stall(21, 0.09);

    assertConclusions().containsExactly(Conclusion.NO_EFFECT);
  }

  @Test
  void longStallsWithoutAStepMakeTheRunTooNoisy() {
    run.stall(10, 0.4).step(20).stall(21, 0.7);

    assertConclusions().containsExactly(Conclusion.TOO_NOISY);
  }

  @Test
  void aStallLongAfterTheStepIsNotItsEffect() {
    run.step(20).stall(35, 2);

    assertConclusions().containsExactly(Conclusion.TOO_NOISY);
    assertThat(run.impacts().get(0).gapMs()).isGreaterThan(2000);
  }

  @Test
  void aPauseOfTheGeneratorIsNotAnEffect() {
    run.step(20).pause(21, 2);

    assertConclusions().containsExactly(Conclusion.TOO_NOISY);
    assertThat(run.effects().get(0).pausedMs()).isEqualTo(2000);
  }

  @Test
  void anOutageBelongsInFullToTheStepThatStartedIt() {
    run.step(20).stall(20, 9).step(26);

    assertConclusions().containsExactly(Conclusion.EFFECT, Conclusion.BEGAN_EARLIER);
    assertThat(run.effects().get(0).check(Figure.GAP_MS).value()).isCloseTo(9000, within(5.0));
  }

  @Test
  void anOutageThatBeganBeforeTheFirstStepIsNotItsEffect() {
    run.stall(19.7, 3).step(20);

    assertConclusions().containsExactly(Conclusion.BEGAN_EARLIER);
  }

  @Test
  void aHarmlessStepIsNotBlamedForTheOneThatFollowsIt() {
    run.step(20).step(23).stall(22.995, 1.2).down(22.98, 60);

    assertConclusions().containsExactly(Conclusion.NO_EFFECT, Conclusion.EFFECT);
  }

  @Test
  void aStepThatIsFollowedAtOnceCannotBeJudged() {
    run.step(20).step(20.1);

    assertConclusions().containsExactly(Conclusion.TOO_SHORT, Conclusion.NO_EFFECT);
  }

  @Test
  void aLastingRiseInLatencyIsAnEffectAndIsNotTakenForTheUndisturbedLevel() {
    run.step(20).slow(20, 60);

    assertThat(run.effects().get(0).checks())
        .filteredOn(StepEffect.Check::attributed)
        .extracting(StepEffect.Check::figure)
        .containsExactly(Figure.MEDIAN_MS);
    assertThat(run.effects().get(0).undisturbedSeconds()).isCloseTo(17, within(0.01));
  }

  @Test
  void anObservedChangeIncludesTheOutageThatLedToIt() {
    run.seenUpTo(Duration.ofSeconds(3)).stall(20, 1.8).step(21.9);

    assertConclusions().containsExactly(Conclusion.EFFECT);
    assertThat(run.effects().get(0).check(Figure.GAP_MS).value()).isCloseTo(1800, within(15.0));
  }

  @Test
  void aRunWithoutUndisturbedLoadIsNotChecked() {
    assertThat(run.step(1).stall(1, 100).impacts().get(0).checked()).isEmpty();
  }

  @Test
  void latencyThatIsBackAtItsFirstLevelHasRecovered() {
    run.step(20).step(40).slow(40, 60);
    assertThat(run.impacts().get(1).recovery()).isEmpty();

    assertThat(run.slow(0, 20).impacts().get(1).recovery()).hasValue(0.0);
  }
}
