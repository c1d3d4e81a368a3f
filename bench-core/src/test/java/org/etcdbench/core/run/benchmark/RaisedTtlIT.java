package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.Board;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.load.coordination.BrokenPromises;
import org.etcdbench.core.load.coordination.MassExpiry;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.scenario.ScenarioRuns;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Leases on a member whose election timeout makes etcd grant a longer TTL than requested. */
class RaisedTtlIT {
  /** 1.5 times the election timeout of 7 s, rounded up. */
  private static final Duration GRANTED = Duration.ofSeconds(11);

  private static LocalClusters clusters;
  private static Cluster cluster;
  private static Endpoint member;

  @BeforeAll
  static void open() throws Exception {
    clusters =
        LocalClusters.prepare(
            EtcdForTests.settings(
                EtcdForTests.any(),
                EtcdForTests.workRoot("RaisedTtlIT"),
                "--election-timeout=7000"),
            Time.SYSTEM);
    cluster = clusters.open(1, "raised");
    member = cluster.endpoints().get(0);
  }

  @AfterAll
  static void close() throws Exception {
    if (cluster != null) {
      cluster.close();
      clusters.close();
    }
  }

  /** The lateness of a single lease, in nanoseconds. */
  private record Lateness(CompletableFuture<Long> ns) implements MassExpiry.Ends {
    @Override
    public void ended(long atNs, long lateNs) {
      ns.complete(lateNs);
    }

    @Override
    public void failed(Throwable why) {
      ns.completeExceptionally(why);
    }
  }

  @ParameterizedTest
  @CsvSource({"LEAN, 14, 3, false", "JETCD, 14, 3, false", "LEAN, 8, 0, true"})
  void judgesTheEndOfALeaseByTheGrantedTtl(
      DriverKind kind, int endSeconds, int lateSeconds, boolean early) throws Exception {
    ManualTime time = new ManualTime();
    Lateness lateness = new Lateness(new CompletableFuture<>());
    BrokenPromises broken = new BrokenPromises();
    String prefix = "/" + kind + endSeconds + "/";
    try (RawEtcd raw = new RawEtcd(member);
        Driver driver = Drivers.open(kind, DriverSamples.settings(Await.LIMIT));
        Connection connection = driver.connect(member);
        Coordinator other = connection.coordinator();
        MassExpiry expiry =
            new MassExpiry(
                List.of(connection.coordinator()),
                Duration.ofSeconds(5),
                prefix,
                lateness,
                broken,
                time)) {
      expiry.holdMore(1);
      expiry.letGo();
      time.advance(Duration.ofSeconds(endSeconds));

      other.revoke(raw.under(prefix).get(0).getLease()).get();

      assertThat(lateness.ns().get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS))
          .isEqualTo(TimeUnit.SECONDS.toNanos(lateSeconds));
      assertThat(broken.sentence().isPresent()).isEqualTo(early);
      assertThat(expiry.grantedTtl()).isEqualTo(GRANTED);
    }
  }

  @Test
  @SystemTest
  void reportsTheRaisedTtlAndMeasuresFromIt() throws Exception {
    RunResult run = run("operation: expiry, key-space: 20, rate: 10");

    assertThat(run.findings()).extracting(Finding::code).contains(Finding.Code.LEASE_TTL_RAISED);
    assertThat(run.ok().count()).isEqualTo(20);
    assertThat(run.iterations().get(0).startedAt()).isAfterOrEqualTo(run.startedAt().plus(GRANTED));
  }

  @ParameterizedTest
  @ValueSource(strings = {"grant", "keep-alive", "lock", "election", "takeover"})
  @QuickSystemTest
  void namesTheTtlToSetForOtherOperations(String operation) {
    for (String driver : List.of("lean", "jetcd")) {
      assertThatThrownBy(() -> run("operation: " + operation + ", load: 1/2, driver: " + driver))
          .isInstanceOf(ClusterException.class)
          .hasMessageEndingWith("at least 11s");
    }
  }

  @Test
  void countsAWorkerAsLostOnlyAfterTheGrantedTtl() throws Exception {
    try (Board board = Board.open(List.of(member.uri()), Access.OPEN, "raised", Time.SYSTEM)) {
      assertThat(board.grantedTtl()).isEqualTo(GRANTED);
    }
  }

  /** Runs a test with a TTL of 5 s. Its profile does not know the election timeout. */
  private static RunResult run(String keys) throws Exception {
    Plan plan =
        Profiles.parse(
            "raised.yaml",
            "{ warmup: { iterations: 0 }, measurement: { iterations: 1 }, scenarios: [{ target: all, ttl: 5s, "
                + keys
                + " }] }",
            List.of(),
            MemberNames.ours());
    Scenario test = plan.scenarios().get(0);
    return ScenarioRuns.execute(
            Time.SYSTEM,
            new RunListener() {},
            plan.iterationLimit(),
            cluster,
            DriverSamples.open(test, cluster, true),
            test,
            1,
            plan.observe(),
            1,
            List.of())
        .run();
  }
}
