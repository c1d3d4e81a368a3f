package org.etcdbench.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterChanges;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.cpu.CoreShortage;
import org.etcdbench.cluster.cpu.CpuLimits;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests administrative operations on real local members. */
@SystemTest
class LocalChangesIT {

  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path workRoot;

  private static void await(Cluster cluster, Predicate<List<MemberStatus>> wished)
      throws InterruptedException {
    Await.until("the members' status", () -> wished.test(cluster.control().statuses()));
  }

  private static boolean leads(List<MemberStatus> statuses, String member) {
    return statuses.stream().anyMatch(one -> one.leader() && one.name().equals(member));
  }

  @Test
  void restartsAMemberMovesTheLeaderAndRemovesAMember() throws Exception {
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.any(), workRoot), Time.SYSTEM);
        Cluster cluster = clusters.open(3, "changed")) {
      ClusterChanges changes = cluster.changes().orElseThrow();
      String leader = cluster.control().leadership().leader();
      String other = leader.equals("m1") ? "m2" : "m1";

      changes.moveLeader(other);
      await(cluster, statuses -> leads(statuses, other));

      changes.stop(leader);
      assertThat(cluster.gone()).containsOnlyKeys(leader);
      changes.start(leader);
      await(cluster, statuses -> statuses.stream().allMatch(MemberStatus::answered));
      assertThatThrownBy(() -> changes.start(leader)).hasMessageContaining("is already running");

      changes.compact();
      changes.defragment(other);
      assertThat(changes.snapshot(other)).isGreaterThan(10_000);

      // etcd's quorum check counts only members that have been connected for five seconds
      Time.SYSTEM.sleep(Duration.ofSeconds(6));
      changes.remove(leader);
      assertThat(changes.members()).extracting(Endpoint::member).hasSize(2).doesNotContain(leader);
      assertThatThrownBy(() -> changes.stop(leader)).isInstanceOf(IllegalArgumentException.class);
      assertThatThrownBy(() -> changes.cutOff(List.of(other)))
          .isInstanceOf(ClusterException.class)
          .hasMessageContaining("peer-delay");
    }
  }

  @Test
  void cutsTheLeaderOffSoThatOthersElectAnother() throws Exception {
    PeerDelay least = new PeerDelay(Duration.ofNanos(100_000), Duration.ZERO);
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.apart(EtcdForTests.settings(EtcdForTests.any(), workRoot), least),
                Time.SYSTEM);
        Cluster cluster = clusters.open(3, "cut")) {
      ClusterChanges changes = cluster.changes().orElseThrow();
      String leader = cluster.control().leadership().leader();

      changes.cutOff(List.of(leader));
      await(
          cluster,
          statuses ->
              statuses.stream().anyMatch(one -> one.leader() && !one.name().equals(leader)));

      changes.cutOff(List.of());
      await(
          cluster,
          statuses ->
              statuses.stream().filter(MemberStatus::leader).count() == 1
                  && statuses.stream().map(MemberStatus::raftTerm).distinct().count() == 1);
    }
  }

  @Test
  void givesANewMemberTheCpuSlotOfARemovedOne() throws Exception {
    Slots slots = new Slots(new ArrayList<>());
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(
                    EtcdForTests.any(), workRoot, "--strict-reconfig-check=false"),
                slots,
                Time.SYSTEM);
        Cluster cluster = clusters.open(1, "slots")) {
      ClusterChanges changes = cluster.changes().orElseThrow();

      changes.add();
      changes.remove("m2");
      changes.add();

      assertThat(changes.members()).extracting(Endpoint::member).containsExactly("m1", "m3");
      assertThat(slots.used()).containsExactly(0, 1, 1);
    }
  }

  /** Records the CPU slots used, because real pinning would need many cores. */
  private record Slots(List<Integer> used) implements CpuLimits {
    @Override
    public MemberCpus memberCpus() {
      return NONE.memberCpus();
    }

    @Override
    public Optional<CoreShortage> shortage() {
      return Optional.empty();
    }

    @Override
    public List<String> within(String cluster, int member, List<String> command) {
      used.add(member);
      return command;
    }

    @Override
    public void hold(String cluster) {}

    @Override
    public void release(String cluster) {}

    @Override
    public void close() {}
  }
}
