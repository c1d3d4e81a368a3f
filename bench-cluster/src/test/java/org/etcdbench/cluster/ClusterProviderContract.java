package org.etcdbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcd.jetcd.api.Member;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Contract tests for every provider of managed clusters. */
public abstract class ClusterProviderContract {

  /** A new provider; several may be open at a time. */
  protected abstract ClusterProvider provider() throws Exception;

  /** Fails if a closed cluster left any resources behind. */
  protected abstract void requireNothingLeft() throws Exception;

  @Test
  void opensHealthyMembersWhoseUrlsTheClusterKnows() throws Exception {
    try (ClusterProvider clusters = provider();
        Cluster cluster = clusters.open(3, "3-put-leader-c1x1.r1");
        GrpcControlPlane control =
            new GrpcControlPlane(cluster.endpoints(), cluster.access(), Time.SYSTEM)) {
      assertThat(cluster.endpoints())
          .extracting(Endpoint::member)
          .containsExactly("m1", "m2", "m3");
      assertThat(cluster.endpoints()).extracting(Endpoint::uri).doesNotHaveDuplicates();
      assertThat(cluster.control().statuses()).allMatch(MemberStatus::answered);
      assertThat(cluster.control().leadership().leader()).isIn("m1", "m2", "m3");
      assertThat(control.members()).extracting(Member::getName).doesNotHaveDuplicates();
      assertThat(control.members())
          .flatExtracting(Member::getClientURLsList)
          .map(URI::create)
          .containsExactlyInAnyOrderElementsOf(
              cluster.endpoints().stream().map(Endpoint::uri).toList());
      requireService(cluster, cluster.endpoints());
    }
    requireNothingLeft();
  }

  private static void requireService(Cluster cluster, List<Endpoint> endpoints) {
    for (Endpoint endpoint : endpoints) {
      try (RawEtcd member = new RawEtcd(endpoint, cluster.access())) {
        member.put("from", endpoint.member());
        assertThat(member.get("from")).containsExactly(endpoint.member());
      }
    }
  }

  @Test
  void describesItsClusters(@TempDir Path directory) throws Exception {
    Path logs = directory.resolve("logs/of/a/run");
    try (ClusterProvider clusters = provider();
        Cluster cluster = clusters.open(1, "said")) {
      assertThat(cluster.keyPrefix()).isEmpty();
      assertThat(cluster.gone()).isEmpty();
      assertThat(cluster.sharedHost()).map(SharedHost::membersHere).contains(List.of("m1"));
      assertThat(cluster.memberControl()).isPresent();
      assertThat(clusters.describe()).isNotBlank();
      assertThat(clusters.etcdOrigin()).isNotBlank();
      assertThat(clusters.dataFileSystem()).isNotBlank();

      assertThat(cluster.logs()).containsOnlyKeys("m1");
      Path growing = cluster.logs().get("m1");
      Await.until("its log is seen", () -> contains(growing, "starting an etcd server"));
      cluster.keepLogs(logs);
      cluster.keepLogs(logs);
    }
    try (Stream<Path> kept = Files.list(logs)) {
      assertThat(kept).containsExactly(logs.resolve("m1.log"));
    }
    assertThat(logs.resolve("m1.log")).content().contains("starting an etcd server", "m1");
  }

  private static boolean contains(Path file, String words) {
    try {
      return Files.readString(file).contains(words);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void startsEachClusterWithoutTheDataOfTheLast() throws Exception {
    try (ClusterProvider clusters = provider()) {
      for (int run = 1; run <= 2; run++) {
        try (Cluster cluster = clusters.open(1, "same-name");
            RawEtcd member = new RawEtcd(cluster.endpoints().get(0), cluster.access())) {
          assertThat(member.count()).isZero();
          member.put("key", "value");
        }
      }
    }
  }

  @Test
  void keepsClustersThatRunAtTheSameTimeApart() throws Exception {
    try (ClusterProvider clusters = provider();
        ClusterProvider others = provider();
        Cluster cluster = clusters.open(2, "run");
        Cluster other = others.open(2, "run");
        RawEtcd member = new RawEtcd(cluster.endpoints().get(0), cluster.access());
        RawEtcd stranger = new RawEtcd(other.endpoints().get(0), other.access())) {
      member.put("key", "value");
      assertThat(member.count()).isEqualTo(1);
      assertThat(stranger.count()).isZero();
    }
    requireNothingLeft();
  }

  @Test
  void pausesAMemberUntilItIsResumedOrKilled() throws Exception {
    try (ClusterProvider clusters = provider();
        Cluster cluster = clusters.open(3, "paused")) {
      MemberControl members = cluster.memberControl().orElseThrow();

      members.pause("m2");
      Await.until("m2 is silent", () -> answering(cluster).equals(List.of("m1", "m3")));
      // the paused member may have been the leader
      Await.until("the others have a leader", () -> led(cluster, "m2"));
      assertThat(cluster.gone()).isEmpty();
      requireService(cluster, List.of(cluster.endpoints().get(0)));

      members.resume("m2");
      Await.until("m2 answers again", () -> answering(cluster).size() == 3);
      requireService(cluster, cluster.endpoints());

      members.pause("m2");
      members.kill("m2");
      requireGone(cluster, "m2");
    }
    requireNothingLeft();
  }

  private static List<String> answering(Cluster cluster) {
    return cluster.control().statuses().stream()
        .filter(MemberStatus::answered)
        .map(MemberStatus::name)
        .toList();
  }

  private static void requireGone(Cluster cluster, String name) throws Exception {
    MemberControl members = cluster.memberControl().orElseThrow();
    assertThat(cluster.gone()).containsOnlyKeys(name);
    // 128 + 9, the signal's number
    assertThat(cluster.gone().get(name)).contains("exit code 137");
    assertThat(answering(cluster)).hasSize(2).doesNotContain(name);
    assertThatThrownBy(() -> members.pause(name))
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining(name);
    assertThatThrownBy(() -> members.resume(name))
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining(name);
    members.kill(name);
  }

  @Test
  void namesAMemberThatWasKilledAndServesWithoutIt() throws Exception {
    try (ClusterProvider clusters = provider();
        Cluster cluster = clusters.open(3, "killed")) {
      MemberControl members = cluster.memberControl().orElseThrow();
      assertThatThrownBy(() -> members.kill("m4"))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("m4");

      members.kill("m1");

      requireGone(cluster, "m1");
      Await.until("a new leader", () -> led(cluster, "m1"));
      requireService(cluster, cluster.endpoints().subList(1, 3));
    }
  }

  /** Whether a member other than {@code gone} is the leader. */
  private static boolean led(Cluster cluster, String gone) {
    try {
      return !cluster.control().leadership().leader().equals(gone);
    } catch (ClusterException e) {
      return false;
    }
  }

  @Test
  void leavesNothingWhenClosedNotEvenMembersThatArePaused() throws Exception {
    ClusterProvider clusters = provider();
    Cluster cluster = clusters.open(3, "closed");
    List<Endpoint> endpoints = cluster.endpoints();
    cluster.memberControl().orElseThrow().pause("m1");
    cluster.memberControl().orElseThrow().kill("m2");

    cluster.close();
    clusters.close();

    assertThat(endpoints).noneMatch(ClusterProviderContract::listens);
    requireNothingLeft();
  }

  private static boolean listens(Endpoint endpoint) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(endpoint.uri().getHost(), endpoint.uri().getPort()));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
