package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.PutOption;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.EachEtcdVersion;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Compares what {@code diagnose} says about a snapshot with the member that saved it. */
class DiagnoseSnapshotIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  private final SplittableRandom random = new SplittableRandom(1);
  private final Set<Integer> liveKeys = new HashSet<>();

  @ParameterizedTest
  @EachEtcdVersion
  void reportsTheMembersFiguresAndPredictsItsSizeAfterMaintenance(String version) throws Exception {
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.version(version), directory), Time.SYSTEM);
        Cluster cluster = clusters.open(1, "saved");
        Client client = Client.builder().endpoints(cluster.endpoints().get(0).uri()).build()) {
      for (int i = 0; i < 60; i++) {
        client.getKVClient().txn().Then(writes()).commit().get();
      }
      ControlPlane control = cluster.control();
      control.compact(control.revision() / 2);
      Path file = directory.resolve("snapshot.db");
      try (OutputStream out = Files.newOutputStream(file)) {
        client.getMaintenanceClient().snapshot(out).get();
      }

      JsonNode snapshot = DiagnoseCommandTest.json(file.toString()).at("/snapshots/0");

      assertThat(snapshot.path("revision").asLong()).isEqualTo(control.revision());
      assertThat(snapshot.path("keys").asInt()).isEqualTo(liveKeys.size());
      assertThat(snapshot.path("sizeBytes").asLong())
          .isEqualTo(control.statuses().get(0).dbSizeBytes());
      assertThat(snapshot.path("afterDefragBytes").asLong())
          .isCloseTo(defragment(client, cluster), withinPercentage(5));
      control.compact(control.revision());
      assertThat(snapshot.path("afterCompactAndDefragBytes").asLong())
          .isCloseTo(defragment(client, cluster), withinPercentage(5));
    }
  }

  /** Returns the size afterwards. */
  private static long defragment(Client client, Cluster cluster) throws Exception {
    client
        .getMaintenanceClient()
        .defragmentMember(cluster.endpoints().get(0).uri().toString())
        .get();
    return cluster.control().statuses().get(0).dbSizeBytes();
  }

  private Op[] writes() {
    return random.ints(0, 3000).distinct().limit(100).mapToObj(this::write).toArray(Op[]::new);
  }

  private Op write(int number) {
    ByteSequence key = ByteSequence.from("/app/items/" + number, StandardCharsets.US_ASCII);
    if (random.nextInt(5) == 0) {
      liveKeys.remove(number);
      return Op.delete(key, DeleteOption.DEFAULT);
    }
    liveKeys.add(number);
    return Op.put(
        key,
        ByteSequence.from(new byte[random.nextInt(1 << random.nextInt(6, 15))]),
        PutOption.DEFAULT);
  }

  @SystemTest
  @Test
  void theProfileGrowsAClusterToSevenVoters() throws Exception {
    Path profile = directory.resolve("mine.yaml");
    Path results = directory.resolve("results");
    CliRun.runBare(
            "diagnose",
            Fixtures.snapshot("snapshot.db", directory),
            "--profile",
            profile.toString())
        .endsWith(ExitCode.OK);

    CliRun run =
        CliRun.run(
            "disturb",
            profile.toString(),
            "-p",
            "etcd.args=--unsafe-no-fsync",
            "--out",
            results.toString());

    // a busy machine can delay the generator
    assertThat(run.code()).as(run.err()).isIn(ExitCode.OK, ExitCode.INVALID);
    assertThat(
            Objects.requireNonNull(ResultStore.load(results.resolve("latest")).disturbance())
                .steps())
        .hasSize(8)
        .allMatch(step -> step.failure() == null)
        .extracting(DisturbStep::joined)
        .contains("m4", "m5", "m6", "m7");
  }
}
