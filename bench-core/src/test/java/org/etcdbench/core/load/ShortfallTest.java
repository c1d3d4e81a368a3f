package org.etcdbench.core.load;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.load.KnownAnswer.within;
import static org.etcdbench.core.load.KnownServer.fixed;
import static org.etcdbench.core.load.KnownServer.groupCommit;
import static org.etcdbench.core.load.KnownServer.logNormal;
import static org.etcdbench.core.load.KnownServer.queue;
import static org.etcdbench.core.load.KnownServer.slowedQueue;
import static org.etcdbench.core.load.KnownServer.throttled;
import static org.etcdbench.core.load.SimulatedLoad.judgeRuns;
import static org.etcdbench.core.load.SimulatedLoad.open;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the decision whether a load was served with the known capacity of seeded servers. */
@QuickSystemTest
class ShortfallTest {
  /** Validation uses more, with {@code -Doracle.seeds}. */
  private static final int SEEDS = Integer.getInteger("oracle.seeds", 3);

  private static final double WINDOW_MS = 5000;

  private static final Scenario LONGER = open(400, Arrival.CONSTANT, 10_000);

  /** Delays that a server adds to its queue. */
  enum Behavior {
    PLAIN,
    STALL,
    FINAL_STALL,
    RARE_SLOW_CALLS,
    HEAVY_TAIL,
    GROUP_COMMIT,
    THROTTLED;

    KnownServer at(double perSec, int seed) {
      SplittableRandom random = new SplittableRandom(seed);
      KnownServer queue = queue(perSec, 5);
      return switch (this) {
        case PLAIN -> queue;
        case STALL -> queue.stalled(random.nextDouble(WINDOW_MS), random.nextDouble(100, 2000));
        case FINAL_STALL -> queue.stalled(WINDOW_MS - random.nextDouble(900), 800);
        case RARE_SLOW_CALLS -> queue.then(fixed(0).sometimes(0.02, fixed(4000), seed));
        case HEAVY_TAIL -> queue.then(logNormal(50, seed));
        case GROUP_COMMIT -> queue.then(groupCommit(random.nextDouble(50, 260), seed));
        case THROTTLED -> throttled(perSec);
      };
    }
  }

  private static ScenarioResult measure(Scenario load, KnownServer server, int seed) {
    return new SimulatedLoad(load, server, seed, LoadWatch.NONE).measure();
  }

  private static ScenarioResult measure(double perSec, double windowMs, KnownServer server) {
    return measure(open(perSec, Arrival.CONSTANT, windowMs), server, 1);
  }

  /**
   * For each seed and behavior, whether actual arrivals at this share of the capacity overloaded.
   */
  private static List<Boolean> overloads(Arrival arrival, double utilization) {
    List<Boolean> overloads = new ArrayList<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      Scenario load = open(new SplittableRandom(-seed).nextInt(200, 1000), arrival, WINDOW_MS);
      double capacityPerSec = measure(load, fixed(1), seed).okPerSec() / utilization;
      for (Behavior behavior : Behavior.values()) {
        ScenarioResult row = measure(load, behavior.at(capacityPerSec, seed), seed);
        overloads.add(
            row.verdict().findings().stream().anyMatch(one -> one.code() == Code.OVERLOADED));
      }
    }

    return overloads;
  }

  @ParameterizedTest
  @EnumSource
  void fivePercentAboveTheCapacityIsAlwaysOverloaded(Arrival arrival) {
    assertThat(overloads(arrival, 1.05)).containsOnly(true);
  }

  @ParameterizedTest
  @EnumSource
  void tenPercentBelowTheCapacityIsOverloadedAtMostOnceInAHundred(Arrival arrival) {
    List<Boolean> all = overloads(arrival, 0.9);

    assertThat(all).filteredOn(overloaded -> overloaded).hasSizeLessThanOrEqualTo(all.size() / 100);
  }

  @ParameterizedTest
  @ValueSource(doubles = {1500, 5000, 30_000})
  void aSteadyExcessOfTwoPercentIsOverloaded(double windowMs) {
    within(0.3, measure(510, windowMs, queue(500, 20))).perSec(500).invalid(Code.OVERLOADED);
  }

  @ParameterizedTest
  @CsvSource({"2, CONSTANT", "5, CONSTANT", "10, POISSON", "50, POISSON"})
  void twiceTheCapacityIsOverloadedAtLowRatesToo(double perSec, Arrival arrival) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(measure(open(perSec, arrival, WINDOW_MS), queue(perSec / 2, 0), seed).runs())
          .allMatch(RunResult::fellBehind);
    }
  }

  @ParameterizedTest
  @CsvSource({"9000, 100, 0, 370", "7000, 160, 0.005, 328", "9500, 160, 0, 388"})
  void aLateOverloadShowsTheRateThatWasServed(
      double fromMs, double perSec, double slowShare, double servedPerSec) {
    KnownServer server =
        queue(atMs -> atMs < fromMs ? 4000 : perSec)
            .then(fixed(20).sometimes(slowShare, fixed(4000), 1));

    within(1, measure(400, 10_000, server)).perSec(servedPerSec).invalid(Code.OVERLOADED);
  }

  @Test
  void anEarlierStallDoesNotExcuseALateOverload() {
    KnownServer server = queue(atMs -> atMs < 6000 ? 4000 : 200).stalled(1000, 3000);

    within(1, measure(400, 10_000, server)).perSec(380).invalid(Code.OVERLOADED);
  }

  @Test
  void aQueueThatDrainsQuicklyOnceTheLoadStopsIsStillAnOverload() {
    KnownServer server = queue(atMs -> atMs > 3000 && atMs < WINDOW_MS ? 300 : 4000);

    within(1, measure(400, WINDOW_MS, server)).perSec(360).invalid(Code.OVERLOADED);
  }

  @Test
  void aLateOverloadOfOneMemberIsFound() {
    KnownServer server = fixed(5).withThirdMember(queue(atMs -> atMs < 4000 ? 4000 : 100));

    within(1, measure(900, WINDOW_MS, server)).perSec(860).invalid(Code.OVERLOADED);
  }

  @Test
  void aSlowPeriodWhoseQueueDrainsWithinTheWindowIsServed() {
    KnownServer server = queue(atMs -> atMs > 1000 && atMs < 3000 ? 200 : 1000);

    within(0.1, measure(400, WINDOW_MS, server)).perSec(400).valid();
  }

  @ParameterizedTest
  @ValueSource(doubles = {1000, 2500, 4900})
  void aLastingStepInLatencyIsNoQueue(double atMs) {
    within(0.1, measure(400, WINDOW_MS, (connection, nowMs) -> nowMs + (nowMs < atMs ? 5 : 900)))
        .perSec(400)
        .valid();
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 1, 5})
  void aRampBeyondTheCapacityIsOverloaded(double scale) {
    Phase ramp =
        new Phase(Duration.ZERO, Duration.ofSeconds(20), 40 * scale, 260 * scale, null, null);
    OpenLoad load = new OpenLoad(3, new Rate.Phases(List.of(ramp)), Arrival.CONSTANT, 3000);
    Scenario test = Scenarios.put(3, Target.ALL, load, 0, 1, SimulatedLoad.millis(20_000));

    within(1, measure(test, queue(200 * scale, 2), 1)).perSec(142 * scale).invalid(Code.OVERLOADED);
  }

  @ParameterizedTest
  @EnumSource
  void anOverloadIsFoundInAnyOrderOfService(ServiceOrder order) {
    for (double utilization : new double[] {1.05, 1.4, 2}) {
      Scenario load = open(200, Arrival.CONSTANT, WINDOW_MS);

      within(1, measure(load, order.serving(load, 1, 200 / utilization), 1))
          .perSec(200 / utilization)
          .invalid(Code.OVERLOADED);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aLoadBelowTheCapacityIsServedInAnyOrder(ServiceOrder order) {
    Scenario load = open(200, Arrival.POISSON, WINDOW_MS);
    for (int seed = 1; seed <= SEEDS; seed++) {
      within(10, measure(load, order.serving(load, seed, 240), seed)).perSec(200).valid();
    }
  }

  @ParameterizedTest
  @CsvSource({"0.02, 8000", "0.1, 3000", "0.3, 4500", "0.5, 4500", "0.9, 8000", "1, 3000"})
  void slowRequestsThatAccumulateAreNoQueue(double share, double ms) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      KnownServer server = fixed(20).sometimes(share, fixed(ms), seed);

      within(0.1, measure(200, WINDOW_MS, server)).perSec(200).valid();
    }
  }

  @Test
  void rareSlowCallsAndAFinalStallAreNoQueue() {
    for (int seed = 1; seed <= 20; seed++) {
      KnownServer server =
          queue(230, 5)
              .stalled(WINDOW_MS - 40 * seed, 800)
              .then(fixed(0).sometimes(0.02, fixed(4000), seed));

      within(0.1, measure(200, WINDOW_MS, server)).perSec(200).valid();
    }
  }

  /** Serves a quarter of 400 requests/s for 2 s after each of these times. */
  private static KnownServer compacting(double... atMs) {
    return slowedQueue(1000, 100, 2000, atMs);
  }

  /** A run of 10 s at 400 requests/s, in which the members are seen to compact at these times. */
  private static RunResult run(KnownServer server, double... compactionsMs) {
    return new SimulatedLoad(LONGER, server).runWithCompactions(compactionsMs);
  }

  /** Five runs, of which the last ones are like this one, and the others are served. */
  private static ScenarioResult amongFive(int count, RunResult run) {
    List<RunResult> runs = new ArrayList<>(nCopies(5 - count, run(compacting())));
    runs.addAll(nCopies(count, run));
    return judgeRuns(LONGER, runs);
  }

  private static ScenarioResult alone(RunResult run) {
    return judgeRuns(LONGER, List.of(run));
  }

  @Test
  void aCompactionIsServedWhereverItFalls() {
    for (double atMs = 0; atMs < 10_000; atMs += 500) {
      within(0.1, alone(run(compacting(atMs), atMs))).perSec(400).valid();
    }
  }

  @Test
  void theLatenciesOfAPassingBacklogCountInFull() {
    RunResult run = run(compacting(8400), 8400);
    ScenarioResult row = alone(run);

    assertThat(run.fellBehind()).isTrue();
    assertThat(row.runs()).noneMatch(RunResult::fellBehind);
    assertThat(row.verdict().findings()).extracting(Finding::code).contains(Code.PASSING_BACKLOG);
    // the 200th request of the compaction is due after 0.5 s, and ends with it
    within(1, row).percentileMs(100, 1500).meanMs(run.ok().meanNs() / 1e6);
    assertThat(row.ok().count()).isEqualTo(4000);
  }

  @Test
  void aFinalBacklogIsAnOverloadWithoutOtherEvidence() {
    within(1, alone(run(compacting(8400)))).invalid(Code.OVERLOADED);
    within(1, alone(run(compacting(8400), 2000))).invalid(Code.OVERLOADED);
    within(1, alone(run(compacting(8400), 10_200))).invalid(Code.OVERLOADED);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, true", "3, false", "5, false"})
  void aFinalBacklogPassesIfMostWindowsWereServed(int backlogs, boolean valid) {
    assertThat(amongFive(backlogs, run(compacting(8400))).verdict().valid()).isEqualTo(valid);
  }

  @Test
  void servedWindowsDoNotExcuseAWindowThatFellBehindThroughout() {
    within(1, amongFive(1, run(queue(380, 5)))).invalid(Code.OVERLOADED);
  }

  @Test
  void aCompactionDoesNotExcuseALoadThatWasAlreadyBehind() {
    within(1, amongFive(1, run(slowedQueue(390, 100, 2000, 8400), 8400))).invalid(Code.OVERLOADED);
  }

  @Test
  void aCompactionDoesNotExcuseRequestsThatTimedOut() {
    ScenarioResult row = amongFive(1, run(slowedQueue(1000, 10, 60_000, 8400), 8400));

    within(1, row).invalid(Code.OVERLOADED, Code.ERRORS);
  }

  @Test
  void periodicCompactionsAreServedIfEachBacklogIsWorkedOff() {
    double[] atMs = {500, 4500, 8500};

    within(0.1, amongFive(5, run(compacting(atMs), atMs))).perSec(400).valid();
  }

  @Test
  void aLoadThatCompactionsMakeUnsustainableIsOverloaded() {
    double[] atMs = {1000, 3500, 6000, 8500};

    within(1, alone(run(compacting(atMs), atMs))).invalid(Code.OVERLOADED);
    within(1, amongFive(5, run(compacting(8400), 8400))).invalid(Code.OVERLOADED);
  }

  @Test
  void aCompactionOfTheLoadItselfIsNoExcuseUntilOneWasWorkedOff() {
    Scenario load =
        ScenarioBuilder.copyOf(LONGER)
            .compaction(new PeriodicCompaction(Duration.ofSeconds(4), 1000))
            .build();
    double[] atMs = {500, 4500, 8500};

    within(1, judgeRuns(load, List.of(run(compacting(8400), 8400)))).invalid(Code.OVERLOADED);
    within(0.1, judgeRuns(load, List.of(run(compacting(atMs), atMs)))).perSec(400).valid();
  }

  @Test
  void anExcusedWindowIsNoEvidenceWhenItsResultIsResumed() {
    RunResult behind = run(compacting(8400));
    List<RunResult> runs = new ArrayList<>(amongFive(2, behind).runs());
    runs.add(behind);

    within(1, judgeRuns(LONGER, runs)).invalid(Code.OVERLOADED);
  }
}
