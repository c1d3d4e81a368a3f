package org.etcdbench.core.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterChanges;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterRequest;
import org.etcdbench.cluster.DatabaseImages;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.KeyPages;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.DatabaseBuilder;
import org.etcdbench.cluster.local.DatabaseCache;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.run.prefill.InitialData;
import org.etcdbench.core.run.scenario.HeldCluster;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.RecordBuilder;
import org.etcdbench.testing.tier.EachEtcdVersion;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members that start from a built database, on real etcd. */
@SystemTest
class RestoreIT {
  private static final Database DATABASE = new Database(16L << 20, 3, 25, 1024);

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  private final AtomicInteger builds = new AtomicInteger();
  private final List<String> warnings = new ArrayList<>();

  private static InitialData data(Database database) throws ProfileException {
    Scenario reads =
        Profiles.parse(
                "p.yaml",
                "scenarios: [{ operation: range, key-space: 100 }]",
                List.of(),
                MemberNames.ours())
            .scenarios()
            .get(0);
    return InitialData.of(
        List.of(ScenarioBuilder.copyOf(reads).database(database).build()), List.of());
  }

  private DatabaseCache cache(EtcdBinary etcd) {
    return new DatabaseCache(
        directory.resolve("databases"),
        1L << 30,
        new DatabaseBuilder(etcd, directory.resolve("failed"), Time.SYSTEM),
        warnings::add);
  }

  private LocalClusters clusters(EtcdBinary etcd) throws Exception {
    return LocalClusters.prepare(
        EtcdForTests.settings(etcd, directory.resolve("work")), Time.SYSTEM);
  }

  private HeldCluster open(
      LocalClusters clusters,
      Optional<DatabaseImages> images,
      int members,
      boolean grows,
      Database database)
      throws Exception {
    RunListener listener =
        new RunListener() {
          @Override
          public void prefilling(long doneBytes, long totalBytes) {
            builds.addAndGet(doneBytes == 0 ? 1 : 0);
          }
        };
    Session session =
        RecordBuilder.copyOf(Plans.session("test", clusters, "test", Time.SYSTEM, listener))
            .with(Session::images, images)
            .build();
    return HeldCluster.open(
        session, new ClusterRequest(members, "restored", 1, false, grows), data(database));
  }

  private static long keys(Endpoint member, Cluster cluster, String prefix) throws Exception {
    AtomicLong count = new AtomicLong();
    KeyPages.read(
        member, cluster.access(), Time.SYSTEM, prefix, (key, value) -> count.incrementAndGet());
    return count.get();
  }

  @ParameterizedTest
  @EachEtcdVersion
  void startsWithTheRequestedStateAndGivesAllOfItToANewMember(String version) throws Exception {
    EtcdBinary etcd = EtcdForTests.version(version);
    try (LocalClusters clusters = clusters(etcd);
        DatabaseCache cache = cache(etcd);
        HeldCluster held = open(clusters, Optional.of(cache), 2, true, DATABASE)) {
      Cluster cluster = held.cluster();
      ClusterChanges changes = cluster.changes().orElseThrow();
      for (MemberStatus member : cluster.control().statuses()) {
        assertThat(member.dbSizeBytes()).isCloseTo(DATABASE.sizeBytes(), withinPercentage(5));
        assertThat(member.freeBytes()).isCloseTo(DATABASE.freeBytes(), withinPercentage(20));
      }
      long stored = keys(cluster.endpoints().get(0), cluster, "/stored/");
      assertThat(keys(cluster.endpoints().get(0), cluster, "/deleted/")).isZero();
      assertThat(cluster.snapshot(false).listed().orElseThrow()).hasSize(2);

      Await.until("a learner", () -> succeeds(changes::add));
      Await.until("its promotion", () -> succeeds(() -> changes.promote("m3")));
      Await.until(
          "its keys",
          () ->
              succeeds(
                  () ->
                      assertThat(keys(changes.members().get(2), cluster, "/stored/"))
                          .isEqualTo(stored)
                          .isPositive()));

      // only the newest of three revisions stays
      long inUse = cluster.control().statuses().get(0).dbSizeInUseBytes();
      changes.compact();
      changes.defragment("m1");
      assertThat(cluster.control().statuses().get(0).dbSizeBytes())
          .isCloseTo(inUse / 3, withinPercentage(20));
    }
  }

  private interface RunTask {
    void run() throws Exception;
  }

  private static boolean succeeds(RunTask attempt) throws Exception {
    try {
      attempt.run();
      return true;
    } catch (ClusterException e) {
      return false;
    }
  }

  @Test
  void buildsOnceForAllSizesAndInvocationsUnlessTheFileIsDamaged() throws Exception {
    EtcdBinary etcd = EtcdForTests.any();
    Database small = new Database(Database.MIN_BYTES);
    try (LocalClusters clusters = clusters(etcd)) {
      for (int members = 1; members <= 2; members++) {
        try (DatabaseCache cache = cache(etcd)) {
          open(clusters, Optional.of(cache), members, false, small).close();
        }
      }
      assertThat(builds).hasValue(1);

      try (Stream<Path> files = Files.list(directory.resolve("databases"));
          FileChannel file =
              FileChannel.open(
                  files.filter(one -> one.toString().endsWith(".db")).findFirst().orElseThrow(),
                  StandardOpenOption.WRITE)) {
        file.write(StandardCharsets.UTF_8.encode("damaged"), file.size() / 2);
      }
      try (DatabaseCache cache = cache(etcd)) {
        open(clusters, Optional.of(cache), 1, false, small).close();
      }
      assertThat(builds).hasValue(2);
      assertThat(warnings)
          .singleElement()
          .asString()
          .contains(directory.resolve("databases").toString());
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 0, 0", "40, 60, 10240", "2, 10, 100000"})
  void reachesTheSizeThroughTheApiToo(int history, int freePct, int valueBytes) throws Exception {
    Database database = new Database(16L << 20, history, freePct, valueBytes);
    try (LocalClusters clusters = clusters(EtcdForTests.any());
        HeldCluster held = open(clusters, Optional.empty(), 1, false, database)) {
      assertThat(held.cluster().control().statuses().get(0).dbSizeBytes())
          .isCloseTo(database.sizeBytes(), withinPercentage(Database.TOLERANCE_PCT));
    }
  }
}
