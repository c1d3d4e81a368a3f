package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.load.SimulatedLoad;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.OverheadSamples;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.result.TrialExclusion;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Trials of 10,000 requests with the target p99 &lt; 100 ms, of which 500 take 150 ms. */
class TrialExclusionsTest {
  private static final long MS = 1_000_000;
  private static final long WINDOW_NS = 10_000 * MS;
  private static final Trial MISSED =
      new Trial(1000, false, List.of(new Lateness(10, 10_000, 1, 0.5, 0.25)), null);
  private static final Trial MET =
      new Trial(1000, false, List.of(new Lateness(10, 10_000, 0, 0, 0)), null);

  private static final Trial BEHIND = new Trial(1000, true, MET.lateness(), null);
  private static final Finding ELECTION =
      new Finding(Finding.Code.LEADER_CHANGED, "m2 became the leader");

  private final TrialExclusions exclusions = new TrialExclusions();
  private double busiestThreadPct = 20;
  private long waitedForSlot;
  private long unsent;
  private long endedLate;
  private boolean fellBehind;

  private Optional<TrialExclusion> of(Trial trial, MeasuredRun measured, boolean aborted) {
    return exclusions.of(ended(trial, measured), aborted);
  }

  private static TrialRun ended(Trial trial, MeasuredRun measured) {
    return new TrialRun(
        trial,
        List.of(Criterion.of(Slo.parse("p99<100ms"))),
        SimulatedLoad.open(1000, Arrival.POISSON, 10_000),
        measured);
  }

  private static Latency latency(long usualMs, long slowMs) {
    Histogram histogram = Latency.newHistogram();
    histogram.recordValueWithCount(usualMs * MS, 9500);
    histogram.recordValueWithCount(slowMs * MS, 500);
    return Latency.of(histogram, (9500 * usualMs + 500 * slowMs) * MS, usualMs * MS, slowMs * MS);
  }

  private MeasuredRun run(long startDelayMs, Finding... findings) {
    OutcomeResult ok =
        new OutcomeResult(
            Outcome.OK, latency(6, 150), latency(5, 150 - startDelayMs), latency(1, startDelayMs));
    ScheduleResult schedule =
        new ScheduleResult(
            10_000,
            10_000 - unsent,
            endedLate,
            endedLate,
            waitedForSlot,
            0,
            endedLate,
            fellBehind,
            null);
    GeneratorResult generator =
        ResultParts.generator(WINDOW_NS, WINDOW_NS / 4, busiestThreadPct, 10_000, null, schedule);
    IterationResult iteration =
        ResultParts.iteration(WINDOW_NS, List.of(ok))
            .with(IterationResult::generator, generator)
            .build();
    RunResult run =
        ResultParts.run(List.of(iteration)).with(RunResult::findings, List.of(findings)).build();
    return new MeasuredRun(run, List.of());
  }

  @Test
  void aStartDelayThatCannotChangeTheVerdictIsIgnored() {
    assertThat(of(MISSED, run(30), false)).isEmpty();
    assertThat(exclusions.generatorLimit()).isEmpty();
  }

  @Test
  void aMissCausedByStartDelayIsRepeatedAndLimitsTheRateTheThirdTimeInARow() {
    assertThat(of(MISSED, run(140), false)).contains(TrialExclusion.GENERATOR);
    assertThat(of(MET, run(140), false)).isEmpty();
    assertThat(of(MISSED, run(140), false)).contains(TrialExclusion.GENERATOR);
    assertThat(of(MISSED, run(140), false)).contains(TrialExclusion.GENERATOR);
    assertThat(exclusions.generatorLimit()).isEmpty();

    assertThat(of(MISSED, run(140), false)).contains(TrialExclusion.GENERATOR);
    assertThat(exclusions.generatorLimit()).get().asString().contains("3 trials in a row");
  }

  @Test
  void aNarrowMissCausedByStartDelayDoesNotCountEither() {
    Trial narrow = new Trial(1000, false, List.of(new Lateness(10, 10_000, 1, 0.13, 0.0169)), null);

    assertThat(of(narrow, run(140), false)).contains(TrialExclusion.GENERATOR);
    assertThat(of(narrow, run(30), false)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"140, true", "1, false"})
  void aRowIsMarkedIfTheGeneratorRaisedItsP99(long startDelayMs, boolean marked) {
    CapacityTrial shown =
        ended(MISSED, run(startDelayMs))
            .shown(
                TrialReason.FIRST,
                TrialVerdict.FAILS,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

    assertThat(shown.p99RaisedByGenerator()).isEqualTo(marked);
  }

  @ParameterizedTest
  @CsvSource({
    "120, 100, true, true",
    "120, 50, true, false",
    "200, 60, false, false",
    "120, 5, false, false"
  })
  void theDriversOwnWorkDoesNotCountAgainstTheCluster(
      double latencyMs, double driverMs, boolean excluded, boolean limitsTheRate) {
    Trial allLate = new Trial(3, true, List.of(new Lateness(100, 300, 1, 100, 10_000)), null);
    MeasuredRun run = new MeasuredRun(OverheadSamples.run(300, latencyMs, driverMs), List.of());

    assertThat(of(allLate, run, true).isPresent()).isEqualTo(excluded);
    assertThat(exclusions.generatorLimit().isPresent()).isEqualTo(limitsTheRate);
  }

  @Test
  void aWaitForAFreeSlotCountsAgainstTheCluster() {
    waitedForSlot = 500;

    assertThat(of(MISSED, run(140), false)).isEmpty();
  }

  @Test
  void aSaturatedGeneratorLimitsTheRateOnlyIfTheTrialMissed() {
    busiestThreadPct = 95;

    assertThat(of(MET, run(1), false)).isEmpty();
    assertThat(exclusions.generatorLimit()).isEmpty();
    assertThat(of(MISSED, run(1), false)).contains(TrialExclusion.GENERATOR);
    assertThat(exclusions.generatorLimit()).get().asString().contains("95% of a CPU");
  }

  @Test
  void anElectionIsExcusedOnceAtEachRate() {
    MeasuredRun run = run(1, ELECTION);

    assertThat(of(MISSED, run, false)).contains(TrialExclusion.LEADER_CHANGED);
    assertThat(of(MISSED, run, false)).isEmpty();
  }

  @Test
  void aClusterThatFellBehindCountsAlthoughNoRequestWasLate() {
    fellBehind = true;
    endedLate = 500;

    assertThat(of(BEHIND, run(1), false)).isEmpty();
  }

  @Test
  void watchersThatFellBehindCount() {
    RunResult writes = run(1).run();
    fellBehind = true;
    endedLate = 500;
    MeasuredRun watched = new MeasuredRun(writes, List.of(run(1).run()));

    assertThat(watched.fellBehind()).isTrue();
    assertThat(of(BEHIND, watched, false)).isEmpty();
  }

  @Test
  void aGeneratorThatFellBehindIsExcluded() {
    fellBehind = true;
    endedLate = 500;
    unsent = 490;

    assertThat(of(BEHIND, run(140), false)).contains(TrialExclusion.GENERATOR);
  }

  @Test
  void anElectionExcusesABacklogUnlessTheTrialWasAborted() {
    fellBehind = true;
    endedLate = 500;

    assertThat(of(BEHIND, run(1, ELECTION), true)).isEmpty();
    assertThat(of(BEHIND, run(1, ELECTION), false)).contains(TrialExclusion.LEADER_CHANGED);
  }
}
