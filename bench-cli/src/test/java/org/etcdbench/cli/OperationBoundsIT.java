package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.time.Time;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No operation exceeds its announced writes or database growth, whatever the shape of its load. */
@SystemTest
class OperationBoundsIT {
  private static final Pattern WRITES =
      Pattern.compile("# Writes: at most ([\\d,]+) .*; up to ([\\d.]+) ([KMG])iB");

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  static Stream<String> operations() {
    return Stream.concat(
        Operation.alone().stream().map(OperationBoundsIT::settings),
        Stream.of(
            "operation: stm, stm-locker: client",
            "operation: stm, stm-locker: rpc",
            "operation: txn, txn-puts: 5"));
  }

  private static String settings(Operation operation) {
    return "operation: "
        + operation.label()
        + (operation.hasLeases() ? ", ttl: 2s" : "")
        + (operation == Operation.STM ? ", stm-isolation: read-committed" : "");
  }

  /** A mass expiry needs a rate. */
  static Stream<String> closedOperations() {
    return operations().filter(settings -> !settings.contains("expiry"));
  }

  @ParameterizedTest
  @MethodSource("closedOperations")
  void holdsForManyClientsAndFewRequests(String operation) throws Exception {
    check(operation + ", load: 20/100, measurement: { iterations: 1, total: 1 }");
  }

  @ParameterizedTest
  @MethodSource("closedOperations")
  void holdsForFewClientsAndManyRequests(String operation) throws Exception {
    // each takeover waits for a lease to expire
    String load = operation.contains("takeover") ? "1/50" : "1/2";
    int requests = operation.contains("takeover") ? 1 : 300;
    check(
        operation
            + ", load: "
            + load
            + ", measurement: { iterations: 1, requests: "
            + requests
            + " }");
  }

  @ParameterizedTest
  @MethodSource("operations")
  void holdsForManyConnectionsAndALowRate(String operation) throws Exception {
    check(operation + ", conns: 80, rate: 2");
  }

  @ParameterizedTest
  @MethodSource("operations")
  void holdsForOneConnectionAndAHighRate(String operation) throws Exception {
    check(operation + ", conns: 1, rate: 300, arrival: poisson");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "operation: keep-alive, ttl: 30s, load: 4/1500",
        "operation: keep-alive, ttl: 2s, load: 4/1500",
        "operation: range, load: 4/100",
        "api-servers: 20, rate: 300, mix: [{ operation: create-leased, share: 90, keys: events }, { operation: txn, share: 10, keys: pods }]",
        "operation: put, rate: 0.1, measurement: { iterations: 150, time: 10ms }",
        "operation: put, key-size: 32KiB, value-size: 0, key-space: 900, load: 1/1, measurement: { iterations: 1, total: 900 }",
        "operation: put, key-size: 2000, value-size: 0, key-space: 900, load: 1/9, measurement: { iterations: 1, total: 900 }",
        "operation: put, value-size: 1MiB, rate: 5",
        "operation: put, value-size: 1300, rate: 500",
        "operation: put, compact-interval: 10ms, compact-keep: 1, rate: 200"
      })
  void holdsForUnusualSettings(String test) throws Exception {
    check(test);
  }

  private void check(String test) throws Exception {
    Path profile = directory.resolve("bounds.yaml");
    Files.writeString(
        profile,
        """
        runs: 1
        key-space: 100
        generator-warmup: 0s
        iteration-limit: 1m
        warmup: { iterations: 0 }
        measurement: { iterations: 1, time: 1s }
        scenarios: [{ %s }]
        """
            .formatted(test));
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.any(), directory), Time.SYSTEM);
        Cluster cluster = clusters.open(1, "theirs")) {
      MemberStatus before = cluster.control().statuses().get(0);

      String err = run(profile, cluster).err();

      assertThat(directory.resolve("results/latest")).as(err).exists();
      assertThat(ResultFiles.load(directory.resolve("results/latest")).status())
          .as(err)
          .isEqualTo(BenchResult.Status.COMPLETE);
      Matcher announced = WRITES.matcher(err);
      assertThat(announced.find()).as(err).isTrue();
      long entries = cluster.control().statuses().get(0).raftIndex() - before.raftIndex();
      // a compaction commits the last writes to the database file
      cluster.control().compact(cluster.control().revision());
      long bytes = cluster.control().statuses().get(0).dbSizeBytes() - before.dbSizeBytes();
      assertThat(entries).isBetween(1L, Long.parseLong(announced.group(1).replace(",", "")));
      assertThat((double) bytes)
          .isLessThanOrEqualTo(
              Double.parseDouble(announced.group(2))
                  * Math.pow(1024, 1 + "KMG".indexOf(announced.group(3))));
    }
  }

  private CliRun run(Path profile, Cluster cluster) {
    return CliRun.run(
        "run",
        profile.toString(),
        "--endpoints=" + cluster.endpoints().get(0).uri(),
        "--out=" + directory.resolve("results"),
        "--stop-if=p99>1m",
        "--allow-compact");
  }
}
