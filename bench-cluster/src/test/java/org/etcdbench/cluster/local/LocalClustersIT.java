package org.etcdbench.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.cluster.MemberControl;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.cpu.CpuLimits;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.EachEtcdVersion;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real members on loopback. */
class LocalClustersIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path workRoot;

  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path logs;

  private LocalClusters clusters(String... etcdArgs) throws Exception {
    return LocalClusters.prepare(
        EtcdForTests.settings(EtcdForTests.any(), workRoot, etcdArgs), Time.SYSTEM);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5, 7})
  void opensAClusterOfThatManyHealthyMembers(int size) throws Exception {
    List<String> names = IntStream.rangeClosed(1, size).mapToObj(i -> "m" + i).toList();
    try (LocalClusters clusters = clusters();
        Cluster cluster = clusters.open(size, "m" + size + "-put-leader-c1x1.r1")) {
      assertThat(cluster.endpoints()).extracting(Endpoint::member).isEqualTo(names);
      assertThat(cluster.gone()).isEmpty();
      assertThat(cluster.keyPrefix()).isEmpty();
      assertThat(cluster.sharedHost()).isPresent();
      assertThat(EtcdProcesses.etcds(workRoot)).hasSize(size);
      requireStatuses(cluster, names);
      requireService(cluster);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void runsAllMembersOfAllClustersOnTheSameCpuOnRequest() throws Exception {
    try (LocalClusters clusters = clusters();
        Cluster one = clusters.onOneCpu().orElseThrow().open(1, "one");
        Cluster three = clusters.onOneCpu().orElseThrow().open(3, "three")) {
      List<String> allowed = new ArrayList<>();
      for (Cluster cluster : List.of(one, three)) {
        for (long id : cluster.processIds().values()) {
          Files.readAllLines(Path.of("/proc", Long.toString(id), "status")).stream()
              .filter(line -> line.startsWith("Cpus_allowed_list:"))
              .forEach(allowed::add);
        }
      }

      assertThat(allowed).hasSize(4).containsOnly(allowed.get(0));
      assertThat(allowed.get(0)).matches("\\S+\\s+\\d+");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @EnabledOnOs(OS.LINUX)
  void membersOnOneCpuSyncAsInAnEarlierResult(boolean withoutSyncs) throws Exception {
    try (LocalClusters clusters =
        LocalClusters.prepare(EtcdForTests.syncing(EtcdForTests.any(), workRoot), Time.SYSTEM)) {
      clusters.setOneCpuWithoutSyncs(withoutSyncs);
      try (Cluster one = clusters.onOneCpu().orElseThrow().open(1, "one")) {
        String pid = one.processIds().values().iterator().next().toString();

        assertThat(Files.readString(Path.of("/proc", pid, "environ")).contains("UNSAFE_NO_FSYNC"))
            .isEqualTo(withoutSyncs);
      }
    }
  }

  private static void requireStatuses(Cluster cluster, List<String> names) throws Exception {
    List<MemberStatus> statuses = cluster.control().statuses();
    assertThat(statuses).extracting(MemberStatus::name).isEqualTo(names);
    assertThat(statuses).allMatch(MemberStatus::answered);
    assertThat(statuses).extracting(MemberStatus::id).doesNotHaveDuplicates();
    assertThat(statuses)
        .extracting(MemberStatus::version)
        .containsOnly(EtcdForTests.any().version());
    assertThat(statuses).extracting(MemberStatus::raftTerm).doesNotContain(0L);
    assertThat(statuses.stream().map(MemberStatus::raftTerm).distinct()).hasSize(1);
    assertThat(statuses)
        .allSatisfy(
            status -> {
              assertThat(status.dbSizeBytes()).isPositive();
              assertThat(status.dbSizeInUseBytes()).isPositive();
              assertThat(status.raftIndex()).isPositive();
              assertThat(status.raftAppliedIndex()).isPositive();
              assertThat(status.learner()).isFalse();
              assertThat(status.errors()).isEmpty();
            });
    assertThat(statuses)
        .filteredOn(MemberStatus::leader)
        .singleElement()
        .satisfies(
            leader -> {
              assertThat(cluster.control().leadership().leader()).isEqualTo(leader.name());
              assertThat(cluster.control().leadership().term()).isEqualTo(leader.raftTerm());
            });
  }

  private static void requireService(Cluster cluster) {
    for (Endpoint endpoint : cluster.endpoints()) {
      try (RawEtcd member = new RawEtcd(endpoint)) {
        member.put("from", endpoint.member());
        assertThat(member.get("from")).containsExactly(endpoint.member());
        assertThat(member.count()).isEqualTo(1);
      }
    }
  }

  @ParameterizedTest
  @EachEtcdVersion
  @SystemTest
  void takesOtherPortsWhenOneIsTaken(String version) throws Exception {
    LocalSettings settings = EtcdForTests.settings(EtcdForTests.version(version), workRoot);
    try (ServerSocket client = occupy();
        ServerSocket peer = occupy()) {
      Deque<List<Integer>> picks = new ArrayDeque<>();
      picks.add(List.of(client.getLocalPort(), Ports.FREE.pick(1).get(0)));
      picks.add(List.of(Ports.FREE.pick(1).get(0), peer.getLocalPort()));
      Ports ports = count -> picks.isEmpty() ? Ports.FREE.pick(count) : picks.remove();
      try (LocalClusters clusters =
              LocalClusters.prepare(
                  settings, CpuLimits.NONE, Time.SYSTEM, ports, DeathGuard.best());
          Cluster cluster = clusters.open(1, "third-try")) {
        assertThat(picks).isEmpty();
        assertThat(cluster.control().statuses()).allMatch(MemberStatus::answered);
        assertThat(EtcdProcesses.etcds(workRoot)).hasSize(1);
      }
    }
  }

  @Test
  @SystemTest
  void doesNotMistakeAnotherEtcdOnItsPortForItsMember() throws Exception {
    Deque<List<Integer>> picks = new ArrayDeque<>();
    Ports ports = count -> picks.isEmpty() ? Ports.FREE.pick(count) : picks.remove();
    // the member starts slowly, so it is still running when the other etcd first responds
    Path slow =
        Files.writeString(
            workRoot.resolve("slow-start"),
            """
        #!/bin/sh
        case "$*" in */own-1/*) sleep 2 ;; esac
        exec '%s' "$@"
        """
                .formatted(EtcdForTests.any().path()));
    Files.setPosixFilePermissions(slow, PosixFilePermissions.fromString("rwx------"));
    LocalSettings settings =
        EtcdForTests.plain(slow, "test", List.of(), workRoot, workRoot.resolve("failed"));
    try (LocalClusters clusters =
            LocalClusters.prepare(settings, CpuLimits.NONE, Time.SYSTEM, ports, DeathGuard.best());
        Cluster other = clusters.open(1, "other")) {
      picks.add(List.of(other.endpoints().get(0).uri().getPort(), Ports.FREE.pick(1).get(0)));

      try (Cluster cluster = clusters.open(1, "own")) {
        assertThat(cluster.endpoints()).doesNotContainAnyElementsOf(other.endpoints());
        assertThat(cluster.gone()).isEmpty();
      }
    }
  }

  @Test
  @SystemTest
  void givesUpAfterThreeTriesAndLeavesNothing() throws Exception {
    try (ServerSocket taken = occupy()) {
      List<Integer> counts = new ArrayList<>();
      Ports ports =
          count -> {
            counts.add(count);
            List<Integer> picked = new ArrayList<>(Ports.FREE.pick(count));
            picked.set(2, taken.getLocalPort());
            return picked;
          };
      try (LocalClusters clusters = prepare(ports, DeathGuard.best())) {
        assertThatThrownBy(() -> clusters.open(3, "never"))
            .isInstanceOf(PortTakenException.class)
            .hasMessage("member m2 could not listen: the port is already in use");
        assertThat(counts).containsExactly(6, 6, 6);
        requireNothingLeft();
      }
    }
  }

  @Test
  @SystemTest
  void relaysSecuredMembersThroughSeparatePorts() throws Exception {
    LocalSecurity security = new LocalSecurity(true, false, workRoot.resolve("tls"));
    LocalSettings near = EtcdForTests.secured(EtcdForTests.any(), workRoot, security);
    PeerDelay delay = new PeerDelay(Duration.ofMillis(2), Duration.ofMillis(1));
    LocalSettings far = EtcdForTests.apart(near, delay);
    try (ServerSocket taken = occupy()) {
      List<Integer> counts = new ArrayList<>();
      Ports ports =
          count -> {
            List<Integer> picked = new ArrayList<>(Ports.FREE.pick(count));
            if (counts.isEmpty()) {
              picked.set(count - 1, taken.getLocalPort());
            }
            counts.add(count);
            return picked;
          };
      try (LocalClusters clusters =
              LocalClusters.prepare(far, CpuLimits.NONE, Time.SYSTEM, ports, DeathGuard.best());
          Cluster cluster = clusters.open(3, "apart")) {
        assertThat(counts).as("a port was taken, then not").containsExactly(9, 9);
        assertThat(cluster.control().statuses()).allMatch(MemberStatus::answered);
        assertThat(clusters.peerDelay().orElseThrow().reachedMs()).isGreaterThan(2);
      }
    }
  }

  private LocalClusters prepare(Ports ports, DeathGuard guard) throws Exception {
    return LocalClusters.prepare(
        EtcdForTests.settings(EtcdForTests.any(), workRoot),
        CpuLimits.NONE,
        Time.SYSTEM,
        ports,
        guard);
  }

  private static ServerSocket occupy() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  /** Asserts that no processes and no files other than locks remain. */
  private void requireNothingLeft() throws Exception {
    // a guard shell exits shortly after its member
    EtcdProcesses.awaitEnd(EtcdProcesses.all(workRoot));
    assertThat(EtcdProcesses.all(workRoot)).isEmpty();
    try (Stream<Path> files = Files.walk(workRoot)) {
      assertThat(files.filter(Files::isRegularFile).map(Path::getFileName).map(Path::toString))
          .containsOnly(".etcd-bench.lock");
    }
  }

  @Test
  void refusesABinaryThatEndsAtOnce() throws Exception {
    try (LocalClusters clusters = clustersOf(Components.program("true"), DeathGuard.best())) {
      assertThatThrownBy(() -> clusters.open(3, "true"))
          .isExactlyInstanceOf(ClusterException.class)
          .hasMessageMatching(
              "(?s)member m[1-3] did not start: its process ended with exit code 0;"
                  + " its log:\\n\\nMember logs: \\S+/failed/true-1");
      requireNothingLeft();
    }
  }

  @ParameterizedTest
  @MethodSource(DeathGuards.HERE)
  void quotesTheOutputOfAFailingBinary(
      DeathGuard guard, @TempDir(factory = EtcdForTests.TempDirs.class) Path dir) throws Exception {
    Path script =
        Files.writeString(dir.resolve("etcd"), "#!/bin/sh\necho 'no disk today' >&2\nexit 7\n");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    try (LocalClusters clusters = clustersOf(script, guard)) {
      assertThatThrownBy(() -> clusters.open(1, "script"))
          .isExactlyInstanceOf(ClusterException.class)
          .hasMessage(
              "member m1 did not start: its process ended with exit code 7;"
                  + " its log:\nno disk today\nMember logs: "
                  + logs.resolve("failed/script-1"));
      requireNothingLeft();
    }
  }

  @ParameterizedTest
  @MethodSource(DeathGuards.HERE)
  void namesABinaryThatDoesNotExist(
      DeathGuard guard, @TempDir(factory = EtcdForTests.TempDirs.class) Path dir) throws Exception {
    Path none = dir.resolve("none");
    try (LocalClusters clusters = clustersOf(none, guard)) {
      assertThatThrownBy(() -> clusters.open(1, "none"))
          .isExactlyInstanceOf(ClusterException.class)
          .hasMessageStartingWith("member m1 did not start: its process ended with exit code 127;")
          .hasMessageContaining(none.toString());
      requireNothingLeft();
    }
  }

  @Test
  void saysWhyAMemberDidNotStartAlsoWhereItsLogCannotBeKept() throws Exception {
    Files.createFile(logs.resolve("failed"));
    try (LocalClusters clusters = clustersOf(Components.program("false"), DeathGuard.best())) {
      assertThatThrownBy(() -> clusters.open(1, "false"))
          .hasMessageStartingWith("member m1 did not start: its process ended with exit code 1;")
          .hasMessageContaining("Member logs could not be saved: ");
    }
  }

  private LocalClusters clustersOf(Path etcd, DeathGuard guard) throws ClusterException {
    LocalSettings settings =
        EtcdForTests.plain(etcd, "a test", List.of(), workRoot, logs.resolve("failed"));
    return LocalClusters.prepare(settings, CpuLimits.NONE, Time.SYSTEM, Ports.FREE, guard);
  }

  @ParameterizedTest
  @CsvSource({
    "--no-such-flag=1,flag provided but not defined: -no-such-flag",
    "--heartbeat-interval=never,invalid value \"never\" for flag -heartbeat-interval",
    "--election-timeout=99,--election-timeout[99ms] should be at least",
  })
  void quotesEtcdsErrorForABadArgument(String argument, String words) throws Exception {
    try (LocalClusters clusters = clusters(argument)) {
      assertThatThrownBy(() -> clusters.open(1, "argument"))
          .isExactlyInstanceOf(ClusterException.class)
          .hasMessageMatching("(?s).*\nMember logs: \\S+/failed/argument-1")
          .hasMessageStartingWith("member m1 did not start: its process ended with exit code ")
          .hasMessageContaining(words);
      requireNothingLeft();
    }
  }

  @Test
  void givesArgumentsToEveryMember() throws Exception {
    try (LocalClusters clusters = clusters("--max-txn-ops=777");
        Cluster cluster = clusters.open(3, "arguments")) {
      assertThat(cluster.endpoints()).hasSize(3);
      assertThat(EtcdProcesses.etcds(workRoot))
          .hasSize(3)
          .allMatch(p -> p.info().commandLine().orElse("").contains("--max-txn-ops=777"));
    }
  }

  @ParameterizedTest
  @MethodSource(DeathGuards.HERE)
  void leavesNothingWhenClosed(DeathGuard guard) throws Exception {
    LocalClusters clusters = prepare(Ports.FREE, guard);
    Cluster cluster = clusters.open(3, "closed");
    List<ProcessHandle> processes = EtcdProcesses.all(workRoot);
    assertThat(EtcdProcesses.etcds(workRoot)).hasSize(3);

    cluster.close();

    EtcdProcesses.awaitEnd(processes);
    requireNothingLeft();
    clusters.close();
    try (Stream<Path> left = Files.list(workRoot)) {
      assertThat(left.map(Path::getFileName).map(Path::toString))
          .containsExactly(".etcd-bench.lock");
    }
  }

  @Test
  void keepsTheLogOfEachMember(@TempDir(factory = EtcdForTests.TempDirs.class) Path dir)
      throws Exception {
    Path kept = dir.resolve("logs/of/a/run");
    try (LocalClusters clusters = clusters();
        Cluster cluster = clusters.open(3, "logs")) {
      cluster.keepLogs(kept);
      cluster.keepLogs(kept);
    }
    try (Stream<Path> logs = Files.list(kept)) {
      assertThat(logs.map(Path::getFileName).map(Path::toString))
          .containsExactlyInAnyOrder("m1.log", "m2.log", "m3.log");
    }
    assertThat(kept.resolve("m2.log")).content().contains("starting an etcd server", "m2");
  }

  @ParameterizedTest
  @MethodSource(DeathGuards.HERE)
  @EnabledOnOs(OS.LINUX)
  void pausesTheMemberAndNotItsGuard(DeathGuard guard) throws Exception {
    try (LocalClusters clusters = prepare(Ports.FREE, guard);
        Cluster cluster = clusters.open(1, "paused")) {
      MemberControl members = cluster.memberControl().orElseThrow();
      Path etcd = Path.of("/proc", Long.toString(EtcdProcesses.member(workRoot, "m1").pid()));

      members.pause("m1");
      // signal delivery is asynchronous
      Await.until(
          "the pause", () -> Files.readString(etcd.resolve("status")).contains("T (stopped)"));
      assertThat(EtcdProcesses.all(workRoot))
          .filteredOn(process -> process.pid() != Long.parseLong(etcd.getFileName().toString()))
          .allSatisfy(
              other ->
                  assertThat(Path.of("/proc", Long.toString(other.pid()), "status"))
                      .content()
                      .doesNotContain("T (stopped)"));

      members.resume("m1");
      assertThat(cluster.control().statuses()).allMatch(MemberStatus::answered);
    }
  }

  @ParameterizedTest
  @EnumSource
  @SystemTest
  void namesAMemberThatIsGoneAndHow(DeathGuard guard) throws Exception {
    try (LocalClusters clusters = prepare(Ports.FREE, guard);
        Cluster cluster = clusters.open(3, "gone")) {
      List<ProcessHandle> ofM2 =
          EtcdProcesses.all(workRoot).stream()
              .filter(p -> p.info().commandLine().orElse("").contains("--name=m2"))
              .toList();
      EtcdProcesses.member(workRoot, "m2").destroyForcibly();
      EtcdProcesses.awaitEnd(ofM2);

      // 128 + 9, the signal's number
      assertThat(cluster.gone()).isEqualTo(Map.of("m2", "its process ended with exit code 137"));
      assertThat(cluster.control().statuses())
          .filteredOn(status -> !status.answered())
          .singleElement()
          .satisfies(
              status -> {
                assertThat(status.name()).isEqualTo("m2");
                assertThat(status.errors())
                    .singleElement()
                    .asString()
                    .contains("Connection refused");
              });
    }
  }
}
