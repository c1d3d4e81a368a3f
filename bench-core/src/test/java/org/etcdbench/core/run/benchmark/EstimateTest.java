package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cluster.grpc.TlsProvider;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.WhatIf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EstimateTest {
  private static final Duration CLUSTER = Duration.ofMillis(2700);

  private static Scenario put(int members, int clients, int warmup, IterationLength length) {
    return Scenarios.put(members, Target.ALL, new ClosedLoad(1, clients), warmup, 3, length);
  }

  @Test
  void addsUpTimesExactly() {
    IterationLength length = new IterationLength.Time(Duration.ofMillis(1500));
    Scenario scenario = put(3, 10, 2, length);

    assertThat(Estimate.ofRun(scenario)).isEqualTo(Duration.ofMillis(5 * 1500).plus(CLUSTER));
    assertThat(Estimate.of(Plans.of(4, scenario, scenario)))
        .isEqualTo(Estimate.ofRun(scenario).multipliedBy(8));
    assertThat(Estimate.of(Plans.warmed(Duration.ofSeconds(20), scenario)))
        .isEqualTo(Estimate.ofRun(scenario).plusSeconds(20).plus(CLUSTER));
  }

  @Test
  void countsAClusterOnceForAllTestsThatShareIt() {
    IterationLength second = new IterationLength.Time(Duration.ofSeconds(1));
    Scenario[] scenarios = {put(3, 1, 0, second), put(3, 2, 0, second), put(7, 1, 0, second)};
    Plan sharing = Plans.sharing(2, scenarios);

    Duration saved = Estimate.of(Plans.of(2, scenarios)).minus(Estimate.of(sharing));

    // two of the three tests share a cluster, in both repetitions
    assertThat(saved).isBetween(CLUSTER, CLUSTER.multipliedBy(2));
    assertThat(Estimate.ofRuns(sharing))
        .isEqualTo(
            Stream.of(scenarios)
                .map(scenario -> Estimate.ofEachRun(sharing).apply(scenario).multipliedBy(2))
                .reduce(Duration.ZERO, Duration::plus));
  }

  @Test
  void countsSimultaneousSizesOnce() {
    IterationLength minute = new IterationLength.Time(Duration.ofMinutes(1));
    Scenario[] sizes = {put(3, 100, 0, minute), put(7, 100, 0, minute)};

    assertThat(
            Estimate.of(
                Plans.on(
                    new MemberMachine(
                        CpuShare.Rule.EQUAL, PeerDelay.NONE, Pairing.SIMULTANEOUS, WhatIf.NONE),
                    1,
                    sizes)))
        .isBetween(Duration.ofSeconds(180), Duration.ofSeconds(190));
    assertThat(
            Estimate.of(
                Plans.on(
                    new MemberMachine(
                        CpuShare.Rule.EQUAL, PeerDelay.NONE, Pairing.ALTERNATING, WhatIf.NONE),
                    1,
                    sizes)))
        .isBetween(Duration.ofSeconds(360), Duration.ofSeconds(370));
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "9, 1", "1, 100000", "9, 100000", "3, 100"})
  void isPositiveAndFiniteForRequests(int members, int clients) {
    Scenario scenario = put(members, clients, 1, new IterationLength.Requests(1_000_000, false));

    assertThat(Estimate.assumedPerSec(scenario)).isPositive().isFinite();
    assertThat(Estimate.ofRun(scenario)).isBetween(CLUSTER.plusSeconds(1), Duration.ofHours(5));
  }

  @Test
  void takesLongerForMoreRequestsMoreMembersAndFewerClients() {
    Duration base = Estimate.ofRun(put(3, 10, 0, new IterationLength.Requests(10_000, false)));

    assertThat(
            List.of(
                put(3, 10, 0, new IterationLength.Requests(20_000, false)),
                put(7, 10, 0, new IterationLength.Requests(10_000, false)),
                put(3, 5, 0, new IterationLength.Requests(10_000, false)),
                put(3, 10, 1, new IterationLength.Requests(10_000, false))))
        .allSatisfy(more -> assertThat(Estimate.ofRun(more)).isGreaterThan(base));
  }

  @Test
  void assumesThatReadsAreFasterThanWrites() {
    Data data = Scenarios.data(8, 64, 1000, KeyOrder.UNIFORM, 1);

    assertThat(Estimate.assumedPerSec(Scenarios.range(Consistency.LINEARIZABLE, data)))
        .isGreaterThan(Estimate.assumedPerSec(Scenarios.put(3, 1)));
  }

  @Test
  void slowSyncsLengthenAFixedNumberOfWritesAndThoseAroundAWindow() {
    Duration sync = Duration.ofNanos(10_500_000);
    IterationLength total = new IterationLength.Requests(1000, true);
    Scenario alone = Scenarios.put(3, Target.ALL, new ClosedLoad(1, 1), 0, 1, total);
    Scenario hundred = Scenarios.put(3, Target.ALL, new ClosedLoad(1, 100), 0, 1, total);
    Scenario timed =
        Scenarios.put(
            3,
            Target.ALL,
            new ClosedLoad(1, 1),
            0,
            1,
            new IterationLength.Time(Duration.ofSeconds(1)));

    assertThat(Estimate.addedBySyncs(Plans.of(1, alone), sync)).hasSeconds(10);
    assertThat(Estimate.addedBySyncs(Plans.of(1, hundred), sync)).hasMillis(200);
    assertThat(Estimate.addedBySyncs(Plans.of(1, timed), sync)).hasMillis(30);
    assertThat(Estimate.addedBySyncs(Plans.of(1, alone), Duration.ZERO)).isZero();
  }

  @Test
  void tlsAddsHandshakesAndLengthensAFixedNumberOfRequests() {
    Scenario timed =
        Scenarios.put(
            3,
            Target.ALL,
            new ClosedLoad(100, 100),
            0,
            1,
            new IterationLength.Time(Duration.ofSeconds(9)));
    Scenario counted =
        Scenarios.put(
            3, Target.ALL, new ClosedLoad(1, 1), 0, 1, new IterationLength.Requests(1000, true));

    assertThat(Estimate.addedByTls(Plans.of(1, timed), TlsProvider.BORINGSSL)).hasMillis(640);
    assertThat(Estimate.addedByTls(Plans.of(1, timed), TlsProvider.JDK)).hasMillis(4240);
    assertThat(Estimate.addedByTls(Plans.of(1, counted), TlsProvider.BORINGSSL)).hasMillis(1244);
  }
}
