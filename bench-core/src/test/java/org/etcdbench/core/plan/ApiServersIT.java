package org.etcdbench.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.driver.StorageClient;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.run.scenario.ScenarioRuns;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Loads that imitate Kubernetes API servers, on real members. */
@SystemTest
class ApiServersIT {
  private static final String PROFILE =
      """
      api-servers: 2
      warmup: { iterations: 0 }
      scenarios:
        - conns: 2
          timeout: 30s
          rewatch: restart
          housekeeping: compaction
          phases: [{ time: 1s }, { name: restart, time: 1s }, { name: compaction, time: 2s }]
          mix:
            - { operation: txn, keys: leases, rate: 20, key-space: 200 }
            - { operation: create, keys: pods, rate: 10, key-space: 200 }
            - { operation: remove, keys: pods, rate: 10 }
            - { operation: create-leased, keys: events, rate: 10, key-space: 5 }
      """;

  private static final String WATCH_STREAMS =
      "grpc_server_started_total{grpc_method=\"Watch\",grpc_service=\"etcdserverpb.Watch\",grpc_type=\"bidi_stream\"}";

  /** 54 unchanging resources, and two sets that are watched again after the restart. */
  private static final int STREAMS_PER_SERVER = 54 + 2 * 2;

  private static LocalClusters clusters;
  private static Cluster cluster;

  @BeforeAll
  static void start() throws Exception {
    clusters = EtcdForTests.clusters("api-servers");
    cluster = clusters.open(1, "api-servers");
  }

  @AfterAll
  static void stop() throws Exception {
    cluster.close();
    clusters.close();
  }

  @Test
  void eachWriteIsWatchedExceptEventsAndTheHistoryIsCompactedOnce() throws Exception {
    Plan plan = Profiles.parse("api.yaml", PROFILE, List.of(), MemberNames.ours());
    Scenario test = plan.scenarios().get(0);
    try (Driver driver = DriverSamples.open(test, cluster, true);
        RawEtcd etcd = new RawEtcd(cluster.endpoints().get(0))) {
      MeasuredRun measured = run(plan, cluster, driver);

      List<Long> ok = measured.parts().stream().map(part -> part.ok().count()).toList();
      assertThat(measured.run().ok().count()).isEqualTo(200);
      assertThat(ok.subList(4, 6))
          .as("events of both watchers")
          .containsOnly(ok.get(0) + ok.get(1));
      assertThat(measured.run().findings())
          .extracting(Finding::code)
          .contains(Finding.Code.API_SERVERS)
          .doesNotContain(Finding.Code.PROMISE_BROKEN);
      assertThat(etcd.started("Compact")).isOne();
      assertThat(etcd.counter(WATCH_STREAMS)).isEqualTo(2 * STREAMS_PER_SERVER);
      assertThat(etcd.under("events/")).as("the leases took their events with them").hasSize(5);
    }
  }

  @Test
  void eachMemberServesTheSameWatchesWithAServerPerMember() throws Exception {
    Plan plan =
        Profiles.parse(
            "api.yaml",
            PROFILE,
            List.of(ProfileOverride.parse("api-servers=members")),
            MemberNames.ours());
    Scenario test = plan.scenarios().get(0);
    try (LocalClusters own = EtcdForTests.clusters("api-server-per-member");
        Cluster three = own.open(3, "per-member");
        Driver driver = DriverSamples.open(test, three, true)) {
      run(plan, three, driver);

      for (Endpoint member : three.endpoints()) {
        try (RawEtcd etcd = new RawEtcd(member)) {
          assertThat(etcd.counter(WATCH_STREAMS)).as(member.member()).isEqualTo(STREAMS_PER_SERVER);
        }
      }
    }
  }

  private static MeasuredRun run(Plan plan, Cluster members, Driver driver) throws Exception {
    return ScenarioRuns.execute(
        Time.SYSTEM,
        new RunListener() {},
        plan.iterationLimit(),
        members,
        driver,
        plan.scenarios().get(0),
        1,
        plan.observe(),
        1,
        List.of());
  }

  @Test
  void aWriteWithAStaleRevisionReadsTheRealOneAndTriesAgain() {
    byte[] key = "stale".getBytes(StandardCharsets.UTF_8);
    try (Driver driver =
            Drivers.open(DriverKind.LEAN, DriverSamples.settings(Duration.ofSeconds(30)));
        StorageClient client = driver.storage(cluster.endpoints().get(0))) {
      long first = client.create(key, key, 0).join().revision();

      assertThat(client.update(key, key, first, 0).join())
          .isEqualTo(new StorageClient.Written(first + 1, 0));
      assertThat(client.update(key, key, first, 0).join())
          .isEqualTo(new StorageClient.Written(first + 2, 1));
      assertThat(client.create(key, key, 0).join().conflicts()).isOne();
      assertThat(client.delete(key, first).join()).isEqualTo(new StorageClient.Written(0, 1));
      assertThat(client.create(key, key, 0).join())
          .isEqualTo(new StorageClient.Written(first + 4, 0));
    }
  }
}
