package org.etcdbench.core.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.load.KnownAnswer.within;
import static org.etcdbench.core.load.KnownServer.apart;
import static org.etcdbench.core.load.KnownServer.fixed;
import static org.etcdbench.core.load.KnownServer.groupCommit;
import static org.etcdbench.core.load.KnownServer.hanging;
import static org.etcdbench.core.load.KnownServer.logNormal;
import static org.etcdbench.core.load.KnownServer.queue;
import static org.etcdbench.core.load.KnownServer.throttled;
import static org.etcdbench.core.load.SimulatedLoad.millis;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the figures of closed loads with those that follow from the server's definition. */
class ClosedKnownAnswersTest {
  private static final int CLIENTS = 60;

  private static SimulatedLoad load(IterationLength length, KnownServer server) {
    return new SimulatedLoad(Scenarios.put(3, CLIENTS, length), server);
  }

  private static ScenarioResult measure(IterationLength length, KnownServer server) {
    return load(length, server).measure();
  }

  /** Many short windows average out chance, and keep any bias. */
  private static ScenarioResult pooled(
      int windows, IterationLength length, LongFunction<KnownServer> seeded) {
    return SimulatedLoad.judge(
        Scenarios.put(3, CLIENTS, length),
        LongStream.range(0, windows)
            .mapToObj(seed -> load(length, seeded.apply(seed)).run().get(0))
            .toList());
  }

  /** Timed and counted windows that end at various points of a round of requests. */
  private static List<IterationLength> lengths(double latencyMs, int clients) {
    return DoubleStream.of(0.4, 2.7, 5, 5.01, 5.5, 5.99, 13.3)
        .boxed()
        .flatMap(
            rounds ->
                Stream.of(
                    millis(Math.max(10, rounds * latencyMs)),
                    new IterationLength.Requests((long) Math.ceil(rounds * clients), false)))
        .toList();
  }

  private static long slowerThan(double ms, ScenarioResult row) {
    return row.ok()
        .decode()
        .getCountBetweenValues(Math.round(ms * 1e6), SimulatedLoad.TIMEOUT.toNanos());
  }

  @ParameterizedTest
  @CsvSource({"0.05, 10", "188, 1", "188, 2", "188, 100", "260, 100", "3000, 30"})
  void figuresAreExactWhetherClientsCompleteTogetherOrApart(double ms, int clients) {
    double perSec = clients * 1000 / ms;
    long seed = 0;
    for (IterationLength length : lengths(ms, clients)) {
      for (KnownServer server :
          List.of(fixed(ms), apart(ms, clients), groupCommit(ms, seed++), queue(perSec, 0))) {
        ScenarioResult row = new SimulatedLoad(Scenarios.put(3, clients, length), server).measure();

        within(0.5, row).perSec(perSec).latencyMs(ms).valid();
        if (length instanceof IterationLength.Requests requests) {
          assertThat(row.requests()).isEqualTo(requests.count());
        }
      }
    }
  }

  static Stream<IterationLength> fiveMeanLatencies() {
    return Stream.of(millis(83), new IterationLength.Requests(5 * CLIENTS, false));
  }

  @ParameterizedTest
  @MethodSource("fiveMeanLatencies")
  @QuickSystemTest
  void heavyTailedDelaysCauseNoBias(IterationLength length) {
    ScenarioResult row = pooled(300, length, seed -> logNormal(10, seed));

    double meanMs = 10 * Math.exp(0.5);
    within(2, row).perSec(CLIENTS * 1000 / meanMs).meanMs(meanMs).percentileMs(50, 10).valid();
    within(4, row).percentileMs(99, 10 * Math.exp(2.326));
  }

  @Test
  @QuickSystemTest
  void rareSlowRequestsCountAtOnlyOneEdge() {
    ScenarioResult row =
        pooled(60, millis(2500), seed -> fixed(10).sometimes(0.02, fixed(500), seed));

    within(2, row)
        .perSec(CLIENTS * 1000 / 19.8)
        .meanMs(19.8)
        .percentileMs(97.9, 10)
        .percentileMs(98.1, 500)
        .valid();
  }

  @ParameterizedTest
  @ValueSource(doubles = {1000, 1010, 1100, 1190})
  void slowAndFastMembersAreMeasuredForEquallyLong(double windowMs) {
    for (KnownServer slow : List.of(fixed(200), groupCommit(200, 1), queue(100, 0))) {
      ScenarioResult row = measure(millis(windowMs), fixed(5).withThirdMember(slow));

      // 40 clients complete 8,000 requests/s, and 20 complete 100
      within(2, row)
          .perSec(8100)
          .meanMs(CLIENTS / 8.1)
          .percentileMs(98, 5)
          .percentileMs(99, 200)
          .valid();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1000, 8100, 8900, 9600})
  void aCountedWindowIsWithinOneRequestOfEachSlowClient(int count) {
    ScenarioResult row =
        measure(new IterationLength.Requests(count, false), fixed(5).withThirdMember(fixed(200)));

    within(0.5, row).perSec(8100).percentileMs(50, 5).valid();
    assertThat(row.requests()).isEqualTo(count);
    assertThat(slowerThan(100, row)).isPositive().isBetween(count / 81 - 20L, count / 81 + 20L);
  }

  @ParameterizedTest
  @CsvSource({
    "330, 0",
    "330, 500",
    "470, 0",
    "470, 500",
    "950, 0",
    "950, 500",
    "4000, 0",
    "4000, 500"
  })
  void throttledMembersCauseNoBias(double perSec, int settlingMs) {
    for (double windowMs : List.of(1000.0, 1030.0, 1570.0, 2500.0)) {
      SimulatedLoad load = load(millis(windowMs), throttled(perSec));
      load.loops().expectThrottling(Duration.ofMillis(settlingMs));

      within(2, load.measure()).perSec(perSec).meanMs(CLIENTS * 1000 / perSec).valid();
    }
  }

  /** The window opens after 99 ms. */
  @ParameterizedTest
  @ValueSource(doubles = {99.5, 101, 110, 125, 149, 150, 1000, 2099, 2500, 3000, 3075, 3099})
  void aStallCountsOnceForEachClientWhereverItFalls(double atMs) {
    ScenarioResult row = measure(millis(3000), apart(50, CLIENTS).stalled(atMs, 1000));

    assertThat(slowerThan(900, row)).isEqualTo(CLIENTS);
    double seconds = row.requests() / 1200.0 + 1;
    within(2, row)
        .perSec(row.requests() / seconds)
        .meanMs(CLIENTS * 1000 * seconds / row.requests())
        .percentileMs(50, 50)
        .percentileMs(99, 1050)
        .valid();
  }

  @ParameterizedTest
  @CsvSource({
    "0, 400",
    "0, 1000",
    "0, 5000",
    "75, 1000",
    "110, 1000",
    "110, 5000",
    "1500, 1000",
    "2900, 5000"
  })
  void aStallOfOneMemberCountsWhereverItFalls(double atMs, double forMs) {
    for (IterationLength length :
        List.of(millis(3000), new IterationLength.Requests(3600, false))) {
      ScenarioResult row =
          measure(length, fixed(50).withThirdMember(fixed(50).stalled(atMs, forMs)));

      assertThat(slowerThan(forMs, row)).isEqualTo(CLIENTS / 3);
      assertThat(row.okPerSec()).isBetween(799.0, 1201.0);
      within(0.5, row).percentileMs(100, forMs + 50).valid();
    }
  }

  @Test
  void slowFirstRequestsOfAllClientsAreNotMeasured() {
    within(0.5, measure(millis(1000), fixed(50).stalled(0, 700)))
        .perSec(1200)
        .latencyMs(50)
        .valid();
  }

  static Stream<IterationLength> timedAndCounted() {
    return Stream.of(millis(2000), new IterationLength.Requests(1600, false));
  }

  @ParameterizedTest
  @MethodSource("timedAndCounted")
  void clientsThatHangFromTheStartTimeOutAndAddNoThroughput(IterationLength length) {
    SimulatedLoad load = load(length, fixed(50).withThirdMember(hanging()));

    ScenarioResult row = load.measure();

    within(0.5, row).perSec(800).latencyMs(50).invalid(Code.ERRORS);
    assertThat(row.errors()).isEqualTo(CLIENTS / 3);
    assertThat(load.lastSentMs()).isLessThanOrEqualTo(1.75 * 2000);
    assertThat(load.time().passed()).isLessThan(SimulatedLoad.TIMEOUT.plusMillis(10));
  }

  @ParameterizedTest
  @MethodSource("timedAndCounted")
  void clientsThatFailAddNoThroughput(IterationLength length) {
    ScenarioResult row = measure(length, fixed(50).withThirdMember(fixed(1)).withFailingThird());

    within(0.5, row).perSec(800).latencyMs(50).invalid(Code.ERRORS);
  }

  @Test
  void aCountedLoadSendsNoMoreThanIsAnnounced() {
    Scenario scenario = Scenarios.put(3, CLIENTS, new IterationLength.Requests(500, false));
    SimulatedLoad load = new SimulatedLoad(scenario, fixed(1).withThirdMember(hanging()));

    load.run();

    assertThat((double) load.loops().sent()).isBetween(500.0, ScenarioWrites.count(scenario));
  }

  @Test
  void theLoadContinuesUntilTheMeasuredRequestsHaveEnded() {
    SimulatedLoad load = load(millis(2000), queue(300, 0));

    load.run();

    // The window lasts from 200 to 2,200 ms, and a request takes 200 ms.
    assertThat(load.lastSentMs()).isBetween(2390.0, 2600.0);
  }

  /** The window closes at 3,000 ms, and the load would continue until 3,500. */
  private static SimulatedLoad waitingForHangingClients() {
    return load(millis(2000), fixed(5).withThirdMember(hanging()));
  }

  @Test
  void aGuardStopsTheLoadAfterTheWindowAtOnce() {
    SimulatedLoad load = waitingForHangingClients();
    Limits guarded =
        LimitSamples.of(
            SimulatedLoad.TIMEOUT,
            Duration.ofMinutes(1),
            () -> Optional.of("the quota is near").filter(why -> load.lastSentMs() >= 3100));

    assertThat(load.run(guarded).get(0).stopped())
        .map(StopReason::kind)
        .contains(StopReason.Kind.CLUSTER);
    assertThat(load.lastSentMs()).isBetween(3100.0, 3120.0);
  }

  @Test
  void anInterruptStopsTheLoadAfterTheWindowAtOnce() {
    SimulatedLoad load = waitingForHangingClients();
    load.time().after(Duration.ofMillis(3102), () -> Thread.currentThread().interrupt());

    assertThat(load.run().get(0).interrupted()).isTrue();
    assertThat(load.lastSentMs()).isEqualTo(3100);
  }

  @Test
  void theIterationLimitEndsTheWaitWithoutInvalidatingACompleteWindow() {
    SimulatedLoad load = waitingForHangingClients();
    Limits tight = LimitSamples.of(SimulatedLoad.TIMEOUT, Duration.ofMillis(2600), Optional::empty);

    assertThat(load.run(tight).get(0).stopped()).isEmpty();
    assertThat(load.lastSentMs()).isBetween(2600.0, 2620.0);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.97, 1.03})
  void theCompletionRateRevealsAFaultThatLittlesLawTolerates(double factor) {
    Scenario scenario = Scenarios.put(3, CLIENTS, millis(2500));
    LoopResult right = new SimulatedLoad(scenario, logNormal(10, 7)).run().get(0);
    LoopResult wrong =
        new LoopResult(
            right.startedAt(),
            Math.round(right.windowNs() * factor),
            right.recording(),
            right.generator(),
            0,
            null,
            List.of());

    ScenarioResult row = SimulatedLoad.judge(scenario, List.of(wrong));

    assertThat(row.breaksLittlesLaw()).isFalse();
    within(0, row).invalid(Code.LITTLES_LAW);
    within(0, SimulatedLoad.judge(scenario, List.of(right))).valid();
  }

  @Test
  void everyTimeoutIsCountedAndTheirRateIsTrue() {
    int[] calls = {0};

    ScenarioResult row =
        measure(
            millis(20_000), (connection, nowMs) -> nowMs + (++calls[0] % 10 == 0 ? 60_000 : 20));

    assertThat(row.errors()).isEqualTo(calls[0] / 10);
    assertThat(100.0 * row.errors() / row.attempts()).isBetween(9.9, 10.1);
    within(0, row).invalid(Code.ERRORS);
  }

  @Test
  void successesAroundTheWindowDoNotDiluteFailuresWithinIt() {
    ScenarioResult row =
        measure(
            millis(2000),
            fixed(50).withThirdMember((connection, nowMs) -> nowMs + (nowMs > 1000 ? 60_000 : 50)));

    assertThat(row.errors()).isEqualTo(CLIENTS / 3);
    assertThat(row.attempts()).isEqualTo(row.requests());
  }
}
