package org.etcdbench.diagnose.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.assertj.core.data.Percentage;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.LearnerProcess;
import org.etcdbench.cluster.MemberAddress;
import org.etcdbench.cluster.NotPermittedException;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.cluster.metrics.MetricsTarget;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.EachEtcdVersion;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Captures a known load on real members. The load starts with the capture and ends it, so that no
 * figure depends on the machine's speed.
 */
@SystemTest
class CaptureIT {
  private static final Percentage TOLERANCE = Percentage.withPercentage(5);
  private static final Duration LONG = Duration.ofMinutes(2);

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path workRoot;

  private static CaptureSettings settings(Duration length, long maxBytes) {
    return new CaptureSettings(
        length,
        maxBytes,
        usual ->
            usual.entrySet().stream()
                .map(member -> new MetricsTarget(member.getKey(), member.getValue(), null))
                .toList());
  }

  private static Capture capture(List<Endpoint> members, Access access, Consumer<String> progress) {
    return new Capture(
        members.stream().map(member -> MemberAddress.of(member.uri())).toList(),
        access,
        Time.SYSTEM,
        progress);
  }

  /** Captures the members' activity for the duration of the load. */
  private static CapturedActivity observe(List<Endpoint> members, Access access, Runnable load)
      throws Exception {
    Thread looking = Thread.currentThread();
    CompletableFuture<Void> done = new CompletableFuture<>();
    Capture capture =
        capture(
            members,
            access,
            what -> {
              if (what.startsWith("watching")) {
                done.completeAsync(
                    () -> {
                      load.run();
                      looking.interrupt();
                      return null;
                    });
              }
            });
    CapturedActivity activity = capture.observe(settings(LONG, 1 << 30), (elapsed, bytes) -> {});
    done.join();
    return activity;
  }

  private static KeySet set(CapturedActivity activity, String path) {
    return activity.sets().stream()
        .filter(set -> set.path().equals(path))
        .findFirst()
        .orElseThrow();
  }

  private static String value(int bytes) {
    return "v".repeat(bytes);
  }

  @ParameterizedTest
  @EachEtcdVersion
  void reproducesTheRatesAndSizesOfAKnownLoad(String version) throws Exception {
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.version(version), workRoot), Time.SYSTEM);
        Cluster cluster = clusters.open(3, "known");
        RawEtcd one = new RawEtcd(cluster.endpoints().get(0));
        RawEtcd other = new RawEtcd(cluster.endpoints().get(1))) {
      List<String> nodes = keys("/registry/leases/default/node", 100);
      List<String> users = keys("/users/somebody", 120);
      one.putAll(nodes, value(870));
      one.putAll(users, value(100));
      long before = one.revision();

      CapturedActivity activity =
          observe(
              cluster.endpoints(),
              Access.OPEN,
              () -> {
                for (int i = 0; i < 400; i++) {
                  one.putAll(List.of(nodes.get(i % 100)), value(870));
                  other.put(users.get(i % 120), value(100));
                  if (i % 4 == 0) {
                    other.put("/registry/pods/default/pod" + i, value(10_000));
                    one.delete("/registry/pods/default/pod" + i);
                    other.getStale(nodes.get(i % 100));
                  }
                }
              });

      assertThat(one.revision()).as("only the load wrote").isEqualTo(before + 1000);
      List<SetLoad> loads = LoadShares.of(activity);
      assertThat(loads).hasSize(3);
      assertLoad(loads, "/users/*", activity, 400, 0, 0, 100);
      assertLoad(loads, "/registry/leases", activity, 0, 400, 0, 870);
      assertLoad(loads, "/registry/pods", activity, 100, 0, 100, 10_000);
      assertThat(
              loads.stream().mapToDouble(load -> load.of(Operation.RANGE)).sum()
                  * activity.seconds())
          .isCloseTo(100, TOLERANCE);
      assertThat(set(activity, "/registry/leases").sampled())
          .contains(ValueSizes.of(sizes(100, 870)));
      assertThat(
              activity
                  .calls()
                  .orElseThrow()
                  .answerBytes(activity.writes().orElseThrow())
                  .orElseThrow())
          .as("bytes of an answer to a read")
          .isBetween(870.0, 1000.0);
      assertThat(ProfileText.of(activity, loads))
          .contains("registry-leases")
          .doesNotContain("node", "default", "somebody", "pod1");
    }
  }

  private static List<String> keys(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
  }

  private static List<Integer> sizes(int count, int bytes) {
    return IntStream.range(0, count).mapToObj(i -> bytes).toList();
  }

  private static void assertLoad(
      List<SetLoad> loads,
      String path,
      CapturedActivity activity,
      int puts,
      int txns,
      int deletes,
      int valueBytes) {
    SetLoad load =
        loads.stream().filter(one -> one.set().path().equals(path)).findFirst().orElseThrow();
    assertThat(load.of(Operation.PUT) * activity.seconds()).as("puts").isCloseTo(puts, TOLERANCE);
    assertThat(load.of(Operation.TXN) * activity.seconds()).as("txns").isCloseTo(txns, TOLERANCE);
    assertThat(load.of(Operation.DELETE) * activity.seconds())
        .as("deletes")
        .isCloseTo(deletes, TOLERANCE);
    assertThat(KeyData.of(load.set()).valueSizeBytes()).isEqualTo(valueBytes);
  }

  @Test
  void endsWhenClientsHaveWrittenTooMuch() throws Exception {
    try (LocalClusters clusters = clusters();
        Cluster cluster = clusters.open(1, "much");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      CompletableFuture<Void> load = new CompletableFuture<>();
      Capture capture =
          capture(
              cluster.endpoints(),
              Access.OPEN,
              what -> {
                if (what.startsWith("watching")) {
                  load.completeAsync(
                      () -> {
                        IntStream.range(0, 10).forEach(i -> raw.put("/a/b/c", value(100_000)));
                        return null;
                      });
                }
              });

      CapturedActivity activity = capture.observe(settings(LONG, 900_000), (elapsed, bytes) -> {});

      load.join();
      assertThat(activity.length()).isLessThan(LONG);
      assertThat(activity.remarks())
          .hasSize(1)
          .first()
          .asString()
          .matches("Reached the size limit after \\d+ of 120 s: clients had written [\\d.]+ KiB");
    }
  }

  private LocalClusters clusters() throws Exception {
    return LocalClusters.prepare(EtcdForTests.settings(EtcdForTests.any(), workRoot), Time.SYSTEM);
  }

  @Test
  void readsPermittedKeysAndReportsAUserWithoutAny() throws Exception {
    LocalSecurity security = new LocalSecurity(false, true, workRoot.resolve("access"));
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.secured(EtcdForTests.any(), workRoot, security), Time.SYSTEM);
        Cluster cluster = clusters.open(1, "users");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0), cluster.access())) {
      raw.addUser("reader", "secret", "/registry/");
      raw.addUser("nobody", "secret", "");
      raw.put("/registry/pods/default/a", "1");
      raw.put("/secret/of/others", "1");

      CapturedActivity activity =
          observe(
              cluster.endpoints(),
              as("reader"),
              () -> {
                raw.put("/registry/pods/default/a", "2");
                raw.put("/secret/of/others", "2");
              });

      assertThat(activity.sets()).extracting(KeySet::path).containsExactly("/registry/pods");
      assertThat(set(activity, "/registry/pods").updated()).isEqualTo(1);
      assertThat(activity.remarks())
          .contains("The etcd user can read only some keys; the other keys are omitted");
      assertThatExceptionOfType(NotPermittedException.class)
          .isThrownBy(() -> observe(cluster.endpoints(), as("nobody"), () -> {}))
          .withMessageStartingWith("user nobody is not permitted to read any key: ");
    }
  }

  private static Access as(String user) {
    return new Access(Access.OPEN.tls(), new Credentials(user, "secret"));
  }

  @Test
  void readsKeysFromALearnerThatRejectsWatches() throws Exception {
    try (LocalClusters clusters = clusters();
        Cluster cluster = clusters.open(1, "learner");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      raw.put("/registry/pods/c", "1");
      try (LearnerProcess learner =
          LearnerProcess.join(EtcdForTests.any(), workRoot, cluster.endpoints().get(0))) {
        CapturedActivity activity =
            capture(List.of(learner.endpoint()), Access.OPEN, what -> {})
                .observe(settings(Duration.ofSeconds(1), 1 << 20), (elapsed, bytes) -> {});

        assertThat(set(activity, "/registry/pods").keys()).isEqualTo(1);
        assertThat(activity.writes()).isEmpty();
        assertThat(activity.remarks().toString())
            .contains("Cannot watch writes: ", "not supported for learner");
      }
    }
  }

  @Test
  void resumesAtALaterRevisionAfterCompaction() throws Exception {
    try (LocalClusters clusters = clusters();
        Cluster cluster = clusters.open(1, "compacted");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0));
        MemberData data = MemberData.open(cluster.endpoints().get(0), Access.OPEN, Time.SYSTEM)) {
      for (int i = 0; i < 12; i++) {
        raw.putAll(keys("/a/b/" + (char) ('a' + i), 100), "1");
      }
      List<String> read = new ArrayList<>();

      int revisions =
          data.readKeys(
              key -> {
                if (read.isEmpty()) {
                  raw.put("/a/b/a0", "2");
                  raw.compact(raw.revision());
                }
                read.add(new String(key, StandardCharsets.UTF_8));
              });

      assertThat(revisions).isEqualTo(2);
      assertThat(read).hasSize(1200).isSorted().doesNotHaveDuplicates();
    }
  }
}
