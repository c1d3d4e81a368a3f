package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.SlowLink;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.WatchConnection;
import org.etcdbench.core.driver.WatchListener;
import org.etcdbench.core.driver.WatchedKeys;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.run.prefill.Prefill;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.run.scenario.ScenarioRuns;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Workload;
import org.etcdbench.testing.tier.SystemTest;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Watchers, and the reads that Kubernetes fills its caches with, on real members. */
@SystemTest
class WatchIT {
  private static LocalClusters clusters;
  private static Cluster cluster;

  @BeforeAll
  static void start() throws Exception {
    clusters = EtcdForTests.clusters("watch");
    cluster = clusters.open(3, "watch");
  }

  @AfterAll
  static void stop() throws Exception {
    cluster.close();
    clusters.close();
  }

  private static Plan plan(String entry) throws ProfileException {
    return Profiles.parse(
        "watch.yaml",
        "{ warmup: { iterations: 0 }, target: all, scenarios: [{ " + entry + " }] }",
        List.of(),
        MemberNames.ours());
  }

  private static String seconds(int count) {
    return ", measurement: { iterations: 1, time: " + count + "s }";
  }

  private static Driver driver(Plan plan) {
    return DriverSamples.open(plan.scenarios().get(0), cluster, true);
  }

  private static MeasuredRun run(Plan plan, Driver driver) throws Exception {
    try (driver) {
      return ScenarioRuns.execute(
          Time.SYSTEM,
          new RunListener() {},
          plan.iterationLimit(),
          cluster,
          driver,
          plan.scenarios().get(0),
          1,
          plan.observe(),
          1,
          List.of());
    }
  }

  private static List<String> brokenPromises(MeasuredRun measured) {
    return measured.run().findings().stream()
        .filter(finding -> finding.code() == Finding.Code.PROMISE_BROKEN)
        .map(Finding::message)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"lean", "jetcd"})
  void watchersThatConnectAnewGetEachWriteOnceAndTheLastGetsItLast(String driver) throws Exception {
    Plan plan =
        plan(
            "operation: txn, key-space: 50, watchers: 7, conns: 3, prev-kv: true, rewatch: b,"
                + " phases: [{ time: 1s, rate: 100 }, { name: b, time: 1s, rate: 100 }], driver: "
                + driver);

    MeasuredRun measured = run(plan, driver(plan));

    assertThat(brokenPromises(measured)).isEmpty();
    assertThat(measured.parts())
        .extracting(part -> part.ok().count())
        .containsExactly(200L, 200L, 200L);
    assertThat(measured.parts())
        .extracting(part -> part.ok().sumNs())
        .isSorted()
        .doesNotHaveDuplicates();
  }

  @Test
  void watchersOfSingleKeysGetTheWritesOfTheirKeysOverTheLoadsConnections() throws Exception {
    Plan plan =
        plan(
            "operation: watch, watchers: 10, watch-keys: 4, watch-streams: 5, load: 3/3, measurement: { iterations: 2, total: 40 }");

    MeasuredRun measured = run(plan, driver(plan));

    assertThat(brokenPromises(measured)).isEmpty();
    // every event, the last event of each write, and the creations
    assertThat(measured.parts())
        .extracting(part -> part.ok().count())
        .containsExactly(200L, 80L, 10L);
  }

  @Test
  void aDelayOfTheMemberIsPartOfEveryEventAndCreation() throws Exception {
    MeasuredRun measured = watchKeysDelayedBy(Duration.ofMillis(50));

    assertThat(measured.parts())
        .allSatisfy(part -> assertThat(part.ok().minNs() / 1e6).isGreaterThanOrEqualTo(50));
    // each of the two streams creates its three watches one after the other
    assertThat(measured.parts().get(2).measured().get(0).windowNs() / 1e6)
        .isGreaterThanOrEqualTo(150);
  }

  @Test
  @TimingTest
  void eventsAndCreationsTakeLittleMoreThanTheDelayOfTheMember() throws Exception {
    assertThat(watchKeysDelayedBy(Duration.ofMillis(200)).parts())
        .allSatisfy(part -> assertThat(part.ok().percentileNs(50) / 1e6).isBetween(200.0, 220.0));
  }

  private static MeasuredRun watchKeysDelayedBy(Duration delay) throws Exception {
    Plan plan =
        plan(
            "operation: watch, watchers: 6, watch-keys: 2, watch-streams: 2, load: 1/1, measurement: { iterations: 1, total: 6 }");
    try (SlowLink link = SlowLink.to(cluster.endpoints().get(0).uri());
        Driver direct = driver(plan)) {
      link.delayResponses(delay);
      return run(
          plan,
          new Driver() {
            @Override
            public Connection connect(Endpoint endpoint) {
              return direct.connect(new Endpoint(endpoint.member(), link.url()));
            }

            @Override
            public void close() {}
          });
    }
  }

  @Test
  void aClientThatReadsNothingForASecondGetsAllEventsOfThatSecondLate() throws Exception {
    Latency events = eventsWithAPauseOfASecond();

    assertThat(events.count()).isEqualTo(200);
    assertThat(events.maxNs() / 1e9).isGreaterThan(1);
    assertThat(events.percentileNs(75) / 1e9).isGreaterThan(0.48);
  }

  @Test
  @TimingTest
  void eventsThatWaitedForAClientKeepTheirOwnDelays() throws Exception {
    Latency events = eventsWithAPauseOfASecond();

    assertThat((events.maxNs() - events.percentileNs(75)) / 1e9).isBetween(0.2, 0.8);
  }

  /** Half of the events fall in the pause, with delays uniform from 0 to 1 s. */
  private static Latency eventsWithAPauseOfASecond() throws Exception {
    Plan plan = plan("operation: put, watchers: 1, rate: 100" + seconds(2));

    MeasuredRun measured =
        run(
            plan,
            new Disturbed(
                driver(plan),
                driver(plan),
                (number, tell) -> {
                  if (number == 50) {
                    Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(1));
                  }
                  tell.run();
                }));

    assertThat(brokenPromises(measured)).isEmpty();
    return measured.parts().get(0).ok();
  }

  @Test
  void eventsThatAreMissingDoubledOrOutOfOrderAreCounted() throws Exception {
    Plan plan = plan("operation: put, watchers: 1, rate: 50, timeout: 10s" + seconds(1));
    List<Runnable> held = new ArrayList<>();

    MeasuredRun measured =
        run(
            plan,
            new Disturbed(
                driver(plan),
                driver(plan),
                (number, tell) -> {
                  switch (number) {
                    case 3, 4, 5 -> {}
                    case 10, 11 -> List.of(tell, tell).forEach(Runnable::run);
                    case 20 -> held.add(tell);
                    case 21 -> List.of(tell, held.get(0)).forEach(Runnable::run);
                    default -> tell.run();
                  }
                }));

    assertThat(brokenPromises(measured))
        .singleElement()
        .asString()
        .contains("3 missing, 2 duplicated and 1 out of order", "a proxy");
  }

  @ParameterizedTest
  @CsvSource({
    "lean, list-all, 4",
    "jetcd, list-all, 4",
    "lean, history, 1",
    "jetcd, history, 1",
    "lean, catch-up, 0",
    "jetcd, catch-up, 0"
  })
  void membersCountAsManyRangesAsARequestHasPages(String driver, String operation, int pages)
      throws Exception {
    Plan plan =
        plan(
            "operation: "
                + operation
                + (pages > 1 ? ", limit: 30" : "")
                + ", key-size: 9, key-space: 100, rate: 10, driver: "
                + driver
                + seconds(1));
    cluster.control().clear("0");

    RunResult run = run(plan, driver(plan)).run();

    assertThat(run.ok().count()).isEqualTo(10);
    assertThat(MixIT.counted(run).getOrDefault("Range", 0.0)).isEqualTo(10.0 * pages);
  }

  @Test
  void keysThatAreThereAreNotWrittenAgain() throws Exception {
    Prefill prefill = new Prefill(cluster);
    prepare(prefill, "operation: range, key-space: 100");
    long revision = cluster.control().revision();

    prepare(prefill, "operation: count, key-space: 100");
    assertThat(cluster.control().revision()).isEqualTo(revision);

    prepare(prefill, "operation: range, key-space: 100, value-size: 50");
    assertThat(cluster.control().revision()).isGreaterThan(revision);
  }

  private static void prepare(Prefill prefill, String test) throws Exception {
    Scenario scenario = plan(test).scenarios().get(0);
    prefill.prepare(
        scenario, new Workload(scenario, ""), RunGuards.all(cluster, StopRules.NEVER, Time.SYSTEM));
  }

  /** Runs watches on separate threads, and lets a test intercept each event. */
  private record Disturbed(Driver writers, Driver watchers, BiConsumer<Integer, Runnable> fate)
      implements Driver {
    @Override
    public Connection connect(Endpoint endpoint) {
      return writers.connect(endpoint);
    }

    @Override
    public WatchConnection watch(
        Endpoint endpoint, WatchedKeys keys, int count, WatchListener listener) {
      return watchers.watch(
          endpoint,
          keys,
          count,
          new WatchListener() {
            private int number;

            @Override
            public void received(int watcher, long revision, byte[] mark) {
              byte[] kept = mark.clone();
              fate.accept(number++, () -> listener.received(watcher, revision, kept));
            }

            @Override
            public void ended(int lost, String why) {
              listener.ended(lost, why);
            }
          });
    }

    @Override
    public void close() {
      writers.close();
      watchers.close();
    }
  }
}
