package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterChanges;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.plan.Script;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.load.Elections;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Workload;
import org.etcdbench.testing.tier.SystemTest;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Adds members, changes the leader and kills members under a write load. */
@SystemTest
class DisturbBenchmarkIT {
  private static final IterationLength SECOND = new IterationLength.Time(Duration.ofSeconds(1));

  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path workRoot;

  private static Scenario writes(int members) {
    return new ScenarioBuilder()
        .members(members)
        .target(Target.ALL)
        .load(new OpenLoad(members, new Rate.Constant(100), Arrival.CONSTANT, 5000))
        .data(Scenarios.data(8, 64, 1000, KeyOrder.SEQUENTIAL, 1))
        .warmup(new Iterations(0, SECOND))
        .measurement(new Iterations(1, SECOND))
        .timeout(Duration.ofSeconds(10))
        .build();
  }

  private LocalClusters clusters(String... args) throws Exception {
    return LocalClusters.prepare(
        EtcdForTests.settings(EtcdForTests.any(), workRoot, args), Time.SYSTEM);
  }

  private static BenchResult disturb(LocalClusters clusters, String... events) {
    DisturbPlan plan =
        new DisturbPlan(Plans.of(1, writes(3)), Script.parse(List.of(events)), Map.of(), false);
    Benchmark.End end =
        new DisturbBenchmark(
                plan,
                Plans.session("it", clusters, "test", Time.SYSTEM, new RunListener() {}),
                new DisturbListener() {})
            .run();
    assertThat(end.failed()).isEmpty();
    assertThat(end.result().status()).isEqualTo(Status.COMPLETE);
    return end.result();
  }

  @Test
  void aMemberJoinsAndTheLeaderIsKilledWithoutALostWrite() throws Exception {
    try (LocalClusters clusters = clusters("--snapshot-count=100")) {
      BenchResult result =
          disturb(clusters, "add-member@5s", "promote@caught-up", "kill-leader@+3s", "restart@+5s");

      DisturbResult disturbed = result.disturbed().orElseThrow();
      assertThat(disturbed.steps()).allSatisfy(step -> assertThat(step.failed()).isEmpty());
      assertThat(disturbed.steps())
          .extracting(DisturbStep::what)
          .first()
          .isEqualTo("m4 joined as a learner");
      assertThat(disturbed.steps().get(1).what()).startsWith("m4 became a voter");
      DisturbStep killed = disturbed.steps().get(2);
      assertThat(killed.what()).endsWith(", the leader, was killed");
      assertThat(killed.seen())
          .anyMatch(seen -> seen.kind() == DisturbStep.SeenChange.Kind.BECAME_LEADER);
      RequestImpact noticed = killed.impacts().get(0);
      // an election takes at least 1 s, less the time since the last heartbeat
      assertThat(noticed.gapMs()).isGreaterThan(500);
      assertThat(noticed.failed()).isPositive();

      WriteAudit audit = disturbed.audited().orElseThrow();
      assertThat(audit.clean()).as(audit.toString()).isTrue();
      assertThat(audit.acknowledged()).isGreaterThan(100);
      assertThat(audit.asked()).containsExactly("m1", "m2", "m3", "m4");
      assertThat(audit.skipped()).isEmpty();
    }
  }

  @Test
  @TimingTest
  void measuresAnOutageForAnElectionAndNoneForAJoin() throws Exception {
    try (LocalClusters clusters = clusters()) {
      List<DisturbStep> steps =
          disturb(clusters, "add-member@5s", "promote@caught-up", "kill-leader@+3s")
              .disturbed()
              .orElseThrow()
              .steps();

      assertThat(steps.get(0).impacts().get(0).gapMs()).isLessThan(500);
      // an election takes 1 to 2 s, and is repeated after a split vote
      assertThat(steps.get(2).impacts().get(0).gapMs()).isBetween(500.0, 8000.0);
    }
  }

  @Test
  void reportsNoLostWritesOnAPartitionedMember() throws Exception {
    PeerDelay least = new PeerDelay(Duration.ofNanos(100_000), Duration.ZERO);
    try (LocalClusters clusters =
        LocalClusters.prepare(
            EtcdForTests.apart(EtcdForTests.settings(EtcdForTests.any(), workRoot), least),
            Time.SYSTEM)) {
      DisturbResult disturbed = disturb(clusters, "cut-off-leader@2s").disturbed().orElseThrow();

      String leader = disturbed.steps().get(0).what().split(",", 2)[0];
      WriteAudit audit = disturbed.audited().orElseThrow();
      assertThat(audit.clean()).as(audit.toString()).isTrue();
      assertThat(audit.asked()).hasSize(2).doesNotContain(leader);
      assertThat(audit.skipped()).containsExactly(leader);
    }
  }

  /** Restores an older copy of the data to cause real write loss. */
  @Test
  void namesExactlyTheWritesThatAnOlderCopyOfTheDataLacks() throws Exception {
    Scenario audited = AuditedKeys.of(writes(1));
    WriteLedger ledger = new WriteLedger();
    try (LocalClusters clusters = clusters();
        Cluster cluster = clusters.open(1, "old")) {
      ClusterChanges changes = cluster.changes().orElseThrow();
      Path data = cluster.logs().get("m1").resolveSibling("m1");
      write(cluster, audited, ledger, 0, 40);
      changes.stop("m1");
      copy(data, workRoot.resolve("copy"));
      changes.start("m1");
      Elections.await(cluster.control(), Time.SYSTEM, () -> false);
      write(cluster, audited, ledger, 40, 65);

      AuditedKeys.check(audited, cluster, cluster.endpoints(), ledger, Time.SYSTEM);
      assertThat(ledger.audit().clean()).isTrue();

      changes.stop("m1");
      Files.move(data, workRoot.resolve("newer"));
      copy(workRoot.resolve("copy"), data);
      changes.start("m1");
      Elections.await(cluster.control(), Time.SYSTEM, () -> false);
      AuditedKeys.check(audited, cluster, cluster.endpoints(), ledger, Time.SYSTEM);

      WriteAudit audit = ledger.audit();
      assertThat(audit.lost()).isEqualTo(Map.of("m1", 25L));
      assertThat(audit.examples()).first().isEqualTo("write 40 is missing on m1");
    }
  }

  @ParameterizedTest
  @CsvSource({"10240, 600", "1400000, 5"})
  void auditsMoreDataThanFitsInOneResponse(int valueBytes, int count) throws Exception {
    Scenario audited =
        AuditedKeys.of(
                Profiles.parse(
                    "large.yaml",
                    "scenarios: [{ operation: put, rate: 1, value-size: " + valueBytes + " }]",
                    List.of(),
                    MemberNames.ours()))
            .orElseThrow();
    WriteLedger ledger = new WriteLedger();
    try (LocalClusters clusters = clusters();
        Cluster cluster = clusters.open(1, "large")) {
      write(cluster, audited, ledger, 0, count);

      AuditedKeys.check(audited, cluster, cluster.endpoints(), ledger, Time.SYSTEM);

      assertThat(ledger.audit())
          .isEqualTo(new WriteAudit(count, 0, 0, Map.of(), 0, List.of(), List.of("m1"), null));

      cluster.memberControl().orElseThrow().kill("m1");
      assertThatThrownBy(
              () -> AuditedKeys.check(audited, cluster, cluster.endpoints(), ledger, Time.SYSTEM))
          .isInstanceOf(ClusterException.class)
          .hasMessageStartingWith("the audit for lost writes could not run: m1: ");
    }
  }

  private static void write(Cluster cluster, Scenario audited, WriteLedger ledger, int from, int to)
      throws Exception {
    Workload workload = new Workload(audited, AuditedKeys.PREFIX);
    cluster
        .control()
        .prefill(
            to - from,
            index -> workload.keys().key(from + index),
            index -> {
              byte[] value = new byte[workload.values().lengthBytes()];
              workload.values().write(from + index, value);
              return value;
            });
    for (int number = from; number < to; number++) {
      ledger.ended(number, Outcome.OK);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.walkFileTree(
        from,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
              throws IOException {
            Files.createDirectories(to.resolve(from.relativize(directory).toString()));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.copy(file, to.resolve(from.relativize(file).toString()));
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
