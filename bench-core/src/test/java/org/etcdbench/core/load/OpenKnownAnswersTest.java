package org.etcdbench.core.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.load.KnownAnswer.within;
import static org.etcdbench.core.load.KnownServer.fixed;
import static org.etcdbench.core.load.KnownServer.groupCommit;
import static org.etcdbench.core.load.KnownServer.hanging;
import static org.etcdbench.core.load.KnownServer.logNormal;
import static org.etcdbench.core.load.KnownServer.queue;
import static org.etcdbench.core.load.KnownServer.throttled;
import static org.etcdbench.core.load.SimulatedLoad.millis;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the figures of open loads with those that follow from the server's definition. */
class OpenKnownAnswersTest {
  private static final Duration PHASE = Duration.ofSeconds(2);

  private static ScenarioResult measure(OpenLoad load, double windowMs, KnownServer server) {
    return new SimulatedLoad(Scenarios.put(3, Target.ALL, load, 0, 1, millis(windowMs)), server)
        .measure();
  }

  private static ScenarioResult measure(double perSec, double windowMs, KnownServer server) {
    return measure(even(new Rate.Constant(perSec)), windowMs, server);
  }

  private static OpenLoad even(Rate rate) {
    return new OpenLoad(3, rate, Arrival.CONSTANT, 30_000);
  }

  @ParameterizedTest
  @CsvSource({"0.05, 100", "188, 500", "188, 2000", "3000, 2000", "3000, 15000"})
  void aServedLoadReportsItsRateHoweverSlowItsRequestsAre(double ms, double windowMs) {
    within(0.1, measure(200, windowMs, fixed(ms))).perSec(200).latencyMs(ms).valid();
  }

  @ParameterizedTest
  @ValueSource(doubles = {100, 182, 188, 215, 260, 400})
  @QuickSystemTest
  void groupCommitIsNoBacklogWhereverTheWindowEnds(double periodMs) {
    for (long seed = 0; seed < 10; seed++) {
      ScenarioResult row = measure(1000, 2000, groupCommit(periodMs, seed));

      within(0.1, row).perSec(1000).valid();
      // a window that ends within a period has more of its short or its long waits
      within(4, row).meanMs(periodMs / 2).percentileMs(99, 0.99 * periodMs);
    }
  }

  @Test
  void heavyTailedDelaysAreNoBacklog() {
    ScenarioResult row = measure(40_000, 1000, logNormal(100, 1));

    within(0.1, row).perSec(40_000).valid();
    within(2, row).meanMs(100 * Math.exp(0.5)).percentileMs(50, 100).percentileMs(90, 360);
  }

  @Test
  void aSlowMemberIsNoBacklog() {
    within(0.1, measure(300, 2000, fixed(2).withThirdMember(fixed(398))))
        .perSec(300)
        .meanMs(134)
        .percentileMs(66, 2)
        .percentileMs(67, 398)
        .valid();
  }

  @Test
  void randomArrivalsAtThrottledMembersAreAllCounted() {
    OpenLoad load = new OpenLoad(3, new Rate.Constant(500), Arrival.POISSON, 3000);

    ScenarioResult row = measure(load, 2090, throttled(1000));

    within(0.1, row).perSec(row.requests() / 2.09).valid();
  }

  @ParameterizedTest
  @CsvSource({"970, 0", "970, 188", "900, 0", "900, 188", "700, 188", "300, 0", "300, 188"})
  void anOverloadedServerShowsItsCapacity(double capacityPerSec, double delayMs) {
    within(1, measure(1000, 2000, queue(capacityPerSec, delayMs)))
        .perSec(capacityPerSec)
        .invalid(Code.OVERLOADED);
  }

  @Test
  void aLargeShortfallIsInvalid() {
    within(1, measure(1000, 2000, queue(500, 188))).perSec(500).invalid(Code.OVERLOADED);
  }

  @Test
  void oneOverloadedMemberLowersTheThroughput() {
    within(1, measure(900, 2000, fixed(5).withThirdMember(queue(270, 5))))
        .perSec(870)
        .invalid(Code.OVERLOADED);
  }

  @Test
  void tooFewSlotsShowTheRateThatTheyAllow() {
    OpenLoad load = new OpenLoad(3, new Rate.Constant(200), Arrival.CONSTANT, 18);

    within(2, measure(load, 5000, fixed(188))).perSec(18 / 0.188).invalid(Code.OVERLOADED);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 400, 2000, 4000, 4700})
  void aStallDelaysEveryRequestThatIsDueInIt(double atMs) {
    ScenarioResult row = measure(1000, 5000, fixed(0.1).stalled(atMs, 1000));

    double delayed = Math.min(1000, 5000 - atMs);
    within(1, row).meanMs(0.1 + delayed * (1000 - delayed / 2) / 5000).percentileMs(99, 950);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 400, 2000, 3900, 4100, 4300, 4700, 4990})
  void aStallKeepsTheRateWhereverItFalls(double atMs) {
    within(0.1, measure(1000, 5000, fixed(20).stalled(atMs, 1000))).perSec(1000).valid();
  }

  @Test
  void aServerThatResumesAfterTheWindowHasServedTheLoad() {
    within(1, measure(1000, 5000, fixed(1).stalled(3500, 2000)))
        .perSec(1000)
        .percentileMs(99, 1950)
        .valid();
  }

  @Test
  void aServerThatNeverResumesHasFallenBehind() {
    within(1, measure(1000, 5000, fixed(1).stalled(3500, 60_000)))
        .perSec(700)
        .invalid(Code.OVERLOADED, Code.ERRORS);
  }

  @Test
  void failuresAndTimeoutsAddNoThroughput() {
    for (KnownServer server :
        List.of(fixed(188).withFailingThird(), fixed(188).withThirdMember(hanging()))) {
      ScenarioResult row = measure(300, 2000, server);

      within(0.5, row).perSec(200).latencyMs(188);
      assertThat(row.errors()).isEqualTo(200);
    }
  }

  @Test
  void eachPhaseReportsItsRate() {
    Rate phases =
        new Rate.Phases(
            List.of(
                new Phase(Duration.ZERO, PHASE, 100, 100, null, null),
                new Phase(PHASE, PHASE, 100, 1900, null, null),
                new Phase(PHASE.multipliedBy(2), PHASE, 50, 50, null, null)));

    ScenarioResult row = measure(even(phases), 6000, fixed(400));

    assertThat(row.runs().get(0).measured())
        .extracting(IterationResult::okPerSec)
        .containsExactly(100.0, 1000.0, 50.0);
    within(0.1, row).latencyMs(400).valid();
  }

  @Test
  void phasesAboveTheCapacityReportTheCapacity() {
    Rate steps =
        new Rate.Phases(
            List.of(
                new Phase(Duration.ZERO, PHASE, 400, 400, null, null),
                new Phase(PHASE, PHASE, 600, 600, null, null),
                new Phase(PHASE.multipliedBy(2), PHASE, 800, 800, null, null)));

    ScenarioResult row = measure(even(steps), 6000, queue(500, 100));

    assertThat(row.runs().get(0).measured())
        .extracting(phase -> Math.round(phase.okPerSec() / 10) * 10)
        .containsExactly(400L, 500L, 500L);
    within(0, row).invalid(Code.OVERLOADED);
  }
}
