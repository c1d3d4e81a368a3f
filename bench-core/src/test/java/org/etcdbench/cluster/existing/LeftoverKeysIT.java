package org.etcdbench.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.LeaseMarker;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.existing.Leftover.Origin;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.Workload;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the cleanup of benchmark keys in an existing cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTest
class LeftoverKeysIT {
  private static final String NAME = "leftover-keys";
  private static final int WRITES = 100;
  private static final Executor SOON =
      CompletableFuture.delayedExecutor(1_500, TimeUnit.MILLISECONDS);

  private LocalClusters local;
  private Cluster cluster;
  private RawEtcd raw;

  @BeforeAll
  void openCluster() throws Exception {
    local = EtcdForTests.clusters(NAME);
    cluster = local.open(3, "three");
    raw = new RawEtcd(cluster.endpoints().get(0));
  }

  @AfterAll
  void closeCluster() throws Exception {
    raw.close();
    cluster.close();
    local.close();
  }

  private static List<URI> urls(Cluster cluster) {
    return cluster.endpoints().stream().map(Endpoint::uri).toList();
  }

  private static Cluster open(Cluster theirs, String runId) throws Exception {
    ExistingSettings settings = ExistingSettings.of(urls(theirs), runId);
    return new ExistingClusters(settings, Access.OPEN, MemberFacts.NONE, Time.SYSTEM)
        .open(theirs.endpoints().size(), "r1");
  }

  @ParameterizedTest
  @EnumSource(names = {"LEAN", "JETCD"})
  void deletesKeysWrittenAfterAPausedMemberResumes(DriverKind kind) throws Exception {
    Endpoint follower = follower();
    ProcessHandle process = EtcdProcesses.member(EtcdForTests.workRoot(NAME), follower.member());
    try (Cluster opened = open(cluster, "20260101T000000Z-it-r1");
        Driver driver = Drivers.open(kind, DriverSamples.settings(Duration.ofSeconds(30)));
        Connection connection = driver.connect(follower)) {
      connection.ready().toCompletableFuture().get(10, TimeUnit.SECONDS);
      long before = raw.revision();
      EtcdProcesses.pause(process);
      CompletableFuture<Void> resumed;
      try {
        send(connection, new Workload(Scenarios.put(3, 1), opened.keyPrefix()));
        opened.lateWrites().expect();
      } finally {
        resumed = CompletableFuture.runAsync(() -> EtcdProcesses.resume(process), SOON);
      }

      assertThat(opened.tidy(/* hurry= */ false)).isEmpty();

      resumed.get(10, TimeUnit.SECONDS);
      assertThat(raw.count()).isZero();
      // the revision shows that the keys were written before being deleted
      assertThat(raw.revision()).isGreaterThan(before + WRITES);
    }
  }

  /** Avoids the leader, which would drop buffered writes, and the member that the test queries. */
  private Endpoint follower() throws ClusterException {
    String leader = cluster.control().leadership().leader();
    return cluster.endpoints().stream()
        .skip(1)
        .filter(endpoint -> !endpoint.member().equals(leader))
        .findFirst()
        .orElseThrow();
  }

  private static void send(Connection connection, Workload workload) {
    for (int i = 0; i < WRITES; i++) {
      Request request = workload.newRequest();
      workload.fill(request, i);
      connection.loop().execute(() -> connection.submit(request, new IgnoredCompletion()));
    }
  }

  /** Ignores a request's outcome. */
  private static final class IgnoredCompletion implements Completion {
    @Override
    public void succeeded() {
      // the outcome is irrelevant
    }

    @Override
    public void failed(Outcome outcome, String message) {
      // the outcome is irrelevant
    }
  }

  @Test
  void removesKeysOfRunsThatAreOverAndOfNoOthers() throws Exception {
    String over = "/etcd-bench/20260101T000000Z-quick-r1f/";
    String kept = "/etcd-bench/20260101T000000Z-quick-k1f/";
    String earlier = "/etcd-bench/20260101T000000Z-quick-1f/";
    List.of(over + "1", over + "2", kept + "1", earlier + "1", "/etcd-bench/theirs", "/etcd-bench0")
        .forEach(key -> raw.put(key, "value"));
    List<String> told = new ArrayList<>();
    try (Cluster running = open(cluster, "20260101T000000Z-long-r2");
        GrpcControlPlane control =
            new GrpcControlPlane(cluster.endpoints(), Access.OPEN, Time.SYSTEM)) {
      raw.put(running.keyPrefix() + "1", "value");
      List<URI> urls = List.of(URI.create("http://m1:2379"), URI.create("http://m2:2379"));

      assertThat(new LeftoverCheck(false, told::add).run(control.keys(), urls))
          .extracting(Leftover::prefix, Leftover::keys, Leftover::origin)
          .containsExactly(
              tuple(new RunPrefix(running.keyPrefix()), 1L, Origin.RUNNING),
              tuple(new RunPrefix(earlier), 1L, Origin.UNKNOWN),
              tuple(new RunPrefix(kept), 1L, Origin.KEPT),
              tuple(new RunPrefix(over), 2L, Origin.OVER),
              tuple(new RunPrefix("/etcd-bench/theirs"), 1L, Origin.UNKNOWN));
      assertThat(told)
          .contains(
              "2 keys under "
                  + over
                  + ", left by a run that has ended; remove them with --remove-leftovers, or:"
                  + " etcdctl"
                  + " --endpoints=http://m1:2379,http://m2:2379 del --prefix "
                  + over);

      told.clear();
      assertThat(new LeftoverCheck(true, told::add).run(control.keys(), urls)).hasSize(4);

      assertThat(told).contains("removed 2 keys under " + over + ", left by a run that has ended");
      assertThat(raw.count()).isEqualTo(5);
      assertThat(raw.under(over)).isEmpty();
      assertThat(running.tidy(/* hurry= */ false)).isEmpty();
    } finally {
      raw.deleteAll();
    }
  }

  @Test
  void reportsTheLongLeasesOfAKilledRun() throws Exception {
    String over = "/etcd-bench/20260101T000000Z-leases-r1f/";
    List<String> told = new ArrayList<>();
    try (GrpcControlPlane control =
        new GrpcControlPlane(cluster.endpoints(), Access.OPEN, Time.SYSTEM)) {
      LeaseMarker.write(control, over, Duration.ofSeconds(60));
      assertThat(raw.under(over)).isEmpty();
      LeaseMarker.write(control, over, Duration.ofHours(1));

      assertThat(new LeftoverCheck(true, told::add).run(control.keys(), urls(cluster))).isEmpty();

      assertThat(told).first().asString().contains(over, "3600 s");
      assertThat(raw.under(over)).isEmpty();
    }
  }

  @Test
  void deletesMoreLongKeysThanFitIntoAnAnswer() throws Exception {
    int count = 1_200;
    try (Cluster opened = open(cluster, "20260101T000000Z-it-r3")) {
      String prefix = opened.keyPrefix();
      opened
          .control()
          .prefill(count, i -> bytes(prefix + String.format("%05000d", i)), i -> bytes("value"));
      assertThat(raw.count()).isEqualTo(count);

      assertThat(opened.tidy(/* hurry= */ false)).isEmpty();

      assertThat(raw.count()).isZero();
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void respectsTheMembersRequestLimits() throws Exception {
    try (LocalClusters small =
            LocalClusters.prepare(
                EtcdForTests.settings(
                    EtcdForTests.any(),
                    EtcdForTests.workRoot(NAME + "-small"),
                    "--max-txn-ops=30",
                    "--max-request-bytes=10000"),
                Time.SYSTEM);
        Cluster theirs = small.open(1, "one");
        RawEtcd member = new RawEtcd(theirs.endpoints().get(0))) {
      theirs.control().prefill(250, i -> bytes("short" + i), i -> new byte[1]);
      theirs.control().prefill(250, i -> bytes("long" + i), i -> new byte[9_000]);
      assertThat(member.count()).isEqualTo(500);

      assertThatThrownBy(
              () -> theirs.control().prefill(250, i -> bytes("x" + i), i -> new byte[10_001]))
          .isExactlyInstanceOf(ClusterException.class)
          .hasMessageContainingAll("request is too large", "--max-request-bytes");
      // this value also exceeds the member's gRPC message limit
      assertThatThrownBy(
              () -> theirs.control().prefill(250, i -> bytes("x" + i), i -> new byte[900_000]))
          .hasMessageContainingAll("larger than max", "--max-request-bytes");
      assertThat(member.count()).isEqualTo(500);
    }
  }
}
