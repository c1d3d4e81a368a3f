package org.etcdbench.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the cleanup of members and their data after the parent process exits. */
@SystemTest
class KilledParentIT {

  @ParameterizedTest
  @MethodSource(DeathGuards.HERE)
  void leavesNoMemberBehind(
      DeathGuard guard, @TempDir(factory = EtcdForTests.TempDirs.class) Path workRoot)
      throws Exception {
    try (ClusterOwnerProcess holder =
        ClusterOwnerProcess.start(workRoot, guard, 3, Map.of()).awaitReady()) {
      List<ProcessHandle> members = EtcdProcesses.all(workRoot);
      assertThat(EtcdProcesses.etcds(workRoot)).hasSize(3);

      holder.kill();

      EtcdProcesses.awaitEnd(members);
      assertThat(EtcdProcesses.all(workRoot)).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource(DeathGuards.HERE)
  void endsGracefullyWithoutATrace(
      DeathGuard guard, @TempDir(factory = EtcdForTests.TempDirs.class) Path workRoot)
      throws Exception {
    try (ClusterOwnerProcess holder =
        ClusterOwnerProcess.start(workRoot, guard, 1, Map.of()).awaitReady()) {
      List<ProcessHandle> members = EtcdProcesses.all(workRoot);
      assertThat(EtcdProcesses.etcds(workRoot)).hasSize(1);

      assertThat(holder.end()).isZero();

      EtcdProcesses.awaitEnd(members);
      assertThat(EtcdProcesses.all(workRoot)).isEmpty();
      assertThat(runs(workRoot)).isEmpty();
    }
  }

  @Test
  void leavesDataThatTheNextProcessRemovesUnlessLocked(
      @TempDir(factory = EtcdForTests.TempDirs.class) Path workRoot) throws Exception {
    try (ClusterOwnerProcess killed =
            ClusterOwnerProcess.start(workRoot, DeathGuard.PIPE, 1, Map.of());
        ClusterOwnerProcess living =
            ClusterOwnerProcess.start(workRoot, DeathGuard.PIPE, 1, Map.of())) {
      killed.awaitReady();
      living.awaitReady();
      assertThat(runs(workRoot)).hasSize(2);
      List<ProcessHandle> members = EtcdProcesses.all(workRoot);
      killed.kill();
      assertThat(runs(workRoot)).hasSize(2);
      EtcdProcesses.awaitEnd(members.stream().filter(member -> !heldBy(living, member)).toList());

      LocalClusters next =
          LocalClusters.prepare(EtcdForTests.settings(EtcdForTests.any(), workRoot), Time.SYSTEM);

      assertThat(runs(workRoot)).hasSize(2);
      next.close();
      assertThat(runs(workRoot)).hasSize(1);
      assertThat(EtcdProcesses.etcds(workRoot)).hasSize(1);
      assertThat(living.end()).isZero();
      assertThat(runs(workRoot)).isEmpty();
    }
  }

  private static boolean heldBy(ClusterOwnerProcess living, ProcessHandle member) {
    return living.descendants().anyMatch(member::equals);
  }

  @Test
  void keepsItsDataAlthoughItHoldsAnotherDirectoryUnderTheSameRoot(
      @TempDir(factory = EtcdForTests.TempDirs.class) Path workRoot) throws Exception {
    LocalSettings settings = EtcdForTests.settings(EtcdForTests.any(), workRoot);
    try (LocalClusters first = LocalClusters.prepare(settings, Time.SYSTEM);
        LocalClusters second = LocalClusters.prepare(settings, Time.SYSTEM);
        ClusterOwnerProcess other =
            ClusterOwnerProcess.start(workRoot, DeathGuard.PIPE, 1, Map.of()).awaitReady()) {
      assertThat(runs(workRoot)).hasSize(3);
      assertThat(first.dataFileSystem()).isEqualTo(second.dataFileSystem()).isNotEqualTo("unknown");
      assertThat(other.end()).isZero();
    }
  }

  @Test
  void keepsItsEnvironmentFromTheMembers(
      @TempDir(factory = EtcdForTests.TempDirs.class) Path workRoot) throws Exception {
    // with any of these etcd would refuse to start
    Map<String, String> environment =
        Map.of("ETCD_MAX_TXN_OPS", "many", "ETCD_ELECTION_TIMEOUT", "soon");
    try (ClusterOwnerProcess holder =
        ClusterOwnerProcess.start(workRoot, DeathGuard.PIPE, 1, environment).awaitReady()) {
      assertThat(EtcdProcesses.etcds(workRoot)).hasSize(1);
      assertThat(holder.end()).isZero();
    }
  }

  private static List<Path> runs(Path workRoot) throws Exception {
    try (Stream<Path> children = Files.list(workRoot)) {
      return children.filter(Files::isDirectory).toList();
    }
  }
}
