package org.etcdbench.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.SharedHost;
import org.etcdbench.cluster.binary.VersionPrefix;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.metrics.FactsFromMetrics;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.FreePorts;
import org.etcdbench.testing.tier.EachEtcdVersion;
import org.etcdbench.testing.tier.SystemTest;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Starts real members and passes only their URLs to the product, as an existing cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExistingClustersIT {

  private static final String FOREIGN = "/etcd-bench0";

  private LocalClusters local;
  private Cluster cluster;
  private Cluster single;
  private RawEtcd raw;
  private int runIds;
  private String runId;

  @BeforeAll
  void openClusters() throws Exception {
    local = EtcdForTests.clusters("existing");
    cluster = local.open(3, "three");
    single = local.open(1, "one");
    raw = new RawEtcd(cluster.endpoints().get(0));
    raw.put(FOREIGN, "kept");
    raw.put("/etcd-bench/other/key", "kept");
  }

  @AfterAll
  void closeClusters() throws Exception {
    raw.close();
    cluster.close();
    single.close();
    local.close();
  }

  @BeforeEach
  void takeRunId() {
    runId = "run" + ++runIds;
  }

  private static List<URI> urls(Cluster cluster) {
    return cluster.endpoints().stream().map(Endpoint::uri).toList();
  }

  private static ExistingClusters existing(ExistingSettings settings) {
    return new ExistingClusters(
        settings, Access.OPEN, new FactsFromMetrics(Access.OPEN, Time.SYSTEM), Time.SYSTEM);
  }

  private ExistingClusters existing(List<URI> urls) {
    return existing(ExistingSettings.of(urls, runId));
  }

  @Test
  void findsSizeAndNamesOfTheMembers() throws Exception {
    ExistingClusters clusters = existing(urls(cluster));

    assertThat(clusters.members().listed()).hasSize(3);
    assertThat(clusters.members().names()).containsExactly("m1", "m2", "m3");
    assertThat(clusters.describe()).startsWith("existing members at http://127.0.0.1:");
  }

  @Test
  void countsMembersWithoutAnEndpoint() throws Exception {
    ExistingClusters clusters = existing(urls(cluster).subList(1, 2));

    assertThat(clusters.members().listed()).hasSize(3);
    assertThat(clusters.members().names()).containsExactly("m2");
  }

  @Test
  void opensTheMembersUnderAPrefixOfItsOwn() throws Exception {
    try (Cluster opened = existing(urls(cluster)).open(3, "r1")) {
      assertThat(opened.endpoints()).isEqualTo(cluster.endpoints());
      assertThat(opened.keyPrefix()).isEqualTo("/etcd-bench/" + runId + "/");
      assertThat(opened.control().statuses()).hasSize(3).allMatch(MemberStatus::answered);
      assertThat(opened.control().leadership()).isEqualTo(cluster.control().leadership());
      assertThat(opened.gone()).isEmpty();
      assertThat(opened.sharedHost())
          .contains(
              new SharedHost(
                  List.of("m1", "m2", "m3"),
                  "m1, m2, m3 and the generator run on the same machine"));
    }
  }

  @Test
  void deletesItsOwnKeysAndNoOthers() throws Exception {
    try (Cluster opened = existing(urls(cluster)).open(3, "r1")) {
      prefill(opened, 250);
      assertThat(raw.get(opened.keyPrefix() + "0")).containsExactly("value");

      assertThat(opened.tidy(/* hurry= */ false)).isEmpty();
    }
    requireForeignKeysOnly();
  }

  private static void prefill(Cluster opened, int count) throws ClusterException {
    opened.control().prefill(count, i -> bytes(opened.keyPrefix() + i), i -> bytes("value"));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private void requireForeignKeysOnly() {
    assertThat(raw.count()).isEqualTo(2);
    assertThat(raw.get(FOREIGN)).containsExactly("kept");
    assertThat(raw.get("/etcd-bench/other/key")).containsExactly("kept");
  }

  @Test
  void keepsItsKeysOnRequestAndReusesThePrefix() throws Exception {
    ExistingClusters keeping =
        existing(
            new ExistingSettings(
                urls(cluster), runId, true, Set.of(), 0, 0, VersionPrefix.ANY, null, false));
    try (Cluster opened = keeping.open(3, "r1")) {
      prefill(opened, 1);
    }
    assertThat(raw.get("/etcd-bench/" + runId + "/0")).containsExactly("value");
    try (Cluster again = keeping.open(3, "r2")) {
      prefill(again, 2);
    }
    assertThat(raw.get("/etcd-bench/" + runId + "/1")).containsExactly("value");

    // a new provider with the same run ID treats the kept keys as foreign
    refuses(
        existing(urls(cluster)),
        "the prefix /etcd-bench/"
            + runId
            + "/ already contains 2 keys that this run did not create; nothing was written");
    assertThat(raw.count()).isEqualTo(4);
    raw.delete("/etcd-bench/" + runId + "/0");
    raw.delete("/etcd-bench/" + runId + "/1");
  }

  @Test
  void refusesAPrefixThatHoldsForeignKeys() {
    String key = "/etcd-bench/" + runId + "/theirs";
    raw.put(key, "theirs");

    refuses(existing(urls(cluster)), "already contains 1 keys that this run did not create");
    assertThat(raw.get(key)).containsExactly("theirs");
    raw.delete(key);
    requireForeignKeysOnly();
  }

  private void refuses(ExistingClusters clusters, String... words) {
    fails(() -> clusters.open(3, "refused"), words);
  }

  /** Asserts that the call fails with a message containing these words. */
  private static void fails(ThrowingCallable call, String... words) {
    assertThatThrownBy(call)
        .isExactlyInstanceOf(ClusterException.class)
        .hasMessageContainingAll(words);
  }

  @Test
  @TimingTest
  void refusesAClosedPortWithoutWaitingForATimeout() throws Exception {
    ExistingClusters clusters =
        existing(List.of(URI.create("http://127.0.0.1:" + FreePorts.next())));
    long startedNs = Time.SYSTEM.nanoTime();

    refuses(clusters, "refused");

    assertThat(Duration.ofNanos(Time.SYSTEM.nanoTime() - startedNs)).isLessThan(MemberLink.ASKED);
  }

  @Test
  void namesAnEndpointThatRefusesConnections() throws Exception {
    List<URI> urls = new ArrayList<>(urls(cluster));
    urls.add(URI.create("http://127.0.0.1:" + FreePorts.next()));
    ExistingClusters clusters = existing(urls);

    refuses(clusters, "some endpoints do not respond", urls.get(3).toString(), "refused");
  }

  @Test
  @SystemTest
  void namesAnEndpointThatAcceptsButNeverResponds() throws Exception {
    try (ServerSocket socket = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
      URI silent = URI.create("http://127.0.0.1:" + socket.getLocalPort());

      assertThatThrownBy(existing(List.of(silent))::members)
          .hasMessageContainingAll(silent.toString(), "no response within the deadline");
    }
  }

  @Test
  void refusesTheSameMemberTwice() {
    URI url = urls(cluster).get(0);
    URI alias = URI.create("http://localhost:" + url.getPort());

    refuses(
        existing(List.of(url, alias)),
        "endpoints " + url + " and " + alias + " are the same member, m1");
  }

  @Test
  void refusesMembersOfTwoClusters() {
    URI stranger = urls(single).get(0);

    refuses(
        existing(List.of(urls(cluster).get(0), stranger)),
        stranger + " belongs to a different cluster than the first endpoint");
  }

  @Test
  void refusesAClusterWithAnActiveAlarm() throws Exception {
    String id = single.control().statuses().get(0).id();
    try (RawEtcd member = new RawEtcd(single.endpoints().get(0))) {
      member.raiseNoSpace();
      try {
        refuses(existing(urls(single)), "active alarm: NOSPACE on member " + id);
        assertThat(member.count()).isZero();
      } finally {
        member.clearNoSpace();
      }
    }
    existing(urls(single)).open(1, "r2").close();
  }

  @ParameterizedTest
  @EachEtcdVersion
  @SystemTest
  void refusesAClusterThatLostItsMajority(
      String version, @TempDir(factory = EtcdForTests.TempDirs.class) Path workRoot)
      throws Exception {
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.version(version), workRoot), Time.SYSTEM);
        Cluster lost = clusters.open(3, "lost")) {
      EtcdProcesses.kill(
          List.of(EtcdProcesses.member(workRoot, "m1"), EtcdProcesses.member(workRoot, "m2")));
      List<URI> urls = urls(lost);

      refuses(existing(urls), "some endpoints do not respond", urls.get(0).toString());
      awaitNoLeader(lost.endpoints().get(2));
      refuses(existing(urls.subList(2, 3)), "the members do not agree on a leader: m3 at");
    }
  }

  /** The surviving member keeps reporting the old leader for one election timeout. */
  private static void awaitNoLeader(Endpoint last) throws InterruptedException {
    try (RawEtcd member = new RawEtcd(last)) {
      Await.until("the loss of the leader", () -> !member.knowsLeader());
    }
  }

  @Test
  void measuresOneMemberThatDoesNotLead() throws Exception {
    String leader = cluster.control().leadership().leader();
    Endpoint follower =
        cluster.endpoints().stream()
            .filter(endpoint -> !endpoint.member().equals(leader))
            .findFirst()
            .orElseThrow();
    try (Cluster opened = existing(List.of(follower.uri())).open(3, "r1")) {
      assertThat(opened.endpoints()).containsExactly(follower);
      assertThat(opened.control().leadership()).isEqualTo(cluster.control().leadership());
    }
  }

  private LocalClusters secondCluster(Path workRoot, Path etcd, String... args) throws Exception {
    return LocalClusters.prepare(
        EtcdForTests.plain(etcd, "of a test", List.of(args), workRoot, workRoot.resolve("failed")),
        Time.SYSTEM);
  }

  @ParameterizedTest
  @EachEtcdVersion
  @SystemTest
  void refusesAMemberThatIsDownAndThatNoEndpointNames(
      String version, @TempDir(factory = EtcdForTests.TempDirs.class) Path workRoot)
      throws Exception {
    try (LocalClusters clusters = secondCluster(workRoot, EtcdForTests.version(version).path());
        Cluster theirs = clusters.open(3, "down")) {
      String leader = theirs.control().leadership().leader();
      String victim = leader.equals("m3") ? "m2" : "m3";
      EtcdProcesses.kill(List.of(EtcdProcesses.member(workRoot, victim)));
      List<URI> named =
          theirs.endpoints().stream()
              .filter(endpoint -> !endpoint.member().equals(victim))
              .map(Endpoint::uri)
              .toList();

      awaitLost(theirs.endpoints(), victim);
      refuses(existing(named), "member " + victim + " (", "is not healthy", "lost the connection");
      ExistingSettings allowing =
          new ExistingSettings(
              named,
              runId,
              false,
              Set.of(Allowance.UNREACHABLE),
              0,
              0,
              VersionPrefix.ANY,
              null,
              false);
      refuses(
          existing(allowing), "is not healthy", "even with --allow-unreachable", "member remove");
      // without metrics, peer connectivity is unknown
      refuses(
          new ExistingClusters(
              ExistingSettings.of(named, runId), Access.OPEN, MemberFacts.NONE, Time.SYSTEM),
          "is unreachable",
          "refused",
          "--allow-unreachable");
      new ExistingClusters(allowing, Access.OPEN, MemberFacts.NONE, Time.SYSTEM)
          .open(3, "allowed")
          .close();
    }
  }

  /** Peers notice a lost member only when they next send to it. */
  private static void awaitLost(List<Endpoint> endpoints, String victim) throws Exception {
    FactsFromMetrics facts = new FactsFromMetrics(Access.OPEN, Time.SYSTEM);
    for (Endpoint endpoint : endpoints) {
      if (!endpoint.member().equals(victim)) {
        Await.until(
            "the loss of a peer",
            () ->
                facts.of(endpoint).orElseThrow().peers().values().stream()
                    .anyMatch(peer -> !peer.active()));
      }
    }
  }

  @Test
  @SystemTest
  void acceptsAnUnreachableMemberOnlyWhileTheLeaderReceivesFromIt(
      @TempDir(factory = EtcdForTests.TempDirs.class) Path workRoot) throws Exception {
    try (LocalClusters clusters =
            secondCluster(
                workRoot,
                EtcdForTests.version("3.5").path(),
                "--advertise-client-urls=http://127.0.0.1:1");
        Cluster theirs = clusters.open(3, "nat")) {
      String leader = theirs.control().leadership().leader();
      List<URI> one =
          theirs.endpoints().stream()
              .filter(endpoint -> endpoint.member().equals(leader))
              .map(Endpoint::uri)
              .toList();

      try (Cluster opened = existing(one).open(3, "r1")) {
        assertThat(opened.snapshot(false).others()).hasSize(2).noneMatch(MemberStatus::answered);
      }

      String follower = leader.equals("m3") ? "m2" : "m3";
      ProcessHandle frozen = EtcdProcesses.member(workRoot, follower);
      EtcdProcesses.pause(frozen);
      try {
        refuses(existing(one), "member " + follower + " (");
      } finally {
        EtcdProcesses.resume(frozen);
      }
    }
  }

  @Test
  @SystemTest
  void refusesADatabaseThatIsNearlyFullAndAPlanThatWouldFillIt(
      @TempDir(factory = EtcdForTests.TempDirs.class) Path workRoot) throws Exception {
    long mib = 1 << 20;
    try (LocalClusters clusters =
            secondCluster(
                workRoot, EtcdForTests.version("3.5").path(), "--quota-backend-bytes=" + 16 * mib);
        Cluster theirs = clusters.open(1, "small")) {
      List<URI> urls = urls(theirs);
      refuses(
          existing(
              new ExistingSettings(
                  urls,
                  runId,
                  false,
                  Set.of(),
                  ExistingSettings.MODERATE_HASH_BYTES,
                  16 * mib,
                  VersionPrefix.ANY,
                  null,
                  false)),
          "this run will add about 16.0 MiB",
          "--allow-growth");
      for (int n = 0; theirs.control().statuses().get(0).dbSizeBytes() <= 13 * mib; n++) {
        String key = "their" + n;
        theirs.control().prefill(1, i -> bytes(key), i -> new byte[100_000]);
      }

      refuses(existing(urls), "more than 80% of its quota of 16.0 MiB");
    }
  }

  @Test
  @SystemTest
  void refusesMixedVersionsUnlessTheyAreAllowed(
      @TempDir(factory = EtcdForTests.TempDirs.class) Path workRoot) throws Exception {
    Path either =
        Files.writeString(
            workRoot.resolve("either"),
            "#!/bin/sh\ncase \"$*\" in *--name=m1\\ *) exec '"
                + EtcdForTests.version("3.4").path()
                + "' \"$@\";; *) exec '"
                + EtcdForTests.version("3.5").path()
                + "' \"$@\";; esac\n");
    Files.setPosixFilePermissions(either, PosixFilePermissions.fromString("rwx------"));
    try (LocalClusters clusters = secondCluster(workRoot, either);
        Cluster theirs = clusters.open(3, "mixed")) {
      refuses(
          existing(urls(theirs)),
          "different versions of etcd: m1 runs 3.4",
          "m2 and m3 run 3.5",
          "--allow-mixed-versions");
      existing(
              new ExistingSettings(
                  urls(theirs),
                  runId,
                  false,
                  Set.of(Allowance.MIXED_VERSIONS),
                  0,
                  0,
                  VersionPrefix.ANY,
                  null,
                  false))
          .open(3, "allowed")
          .close();
    }
  }

  @Test
  void refusesMembersOfAnotherVersionThanIsAskedFor() throws Exception {
    String version = cluster.control().statuses().get(0).version();

    refuses(
        existing(ofVersion("3.3")),
        "the profile requires etcd 3.3, but m1, m2 and m3 run " + version);
    existing(ofVersion(version)).open(3, "asked").close();
  }

  private ExistingSettings ofVersion(String version) {
    return new ExistingSettings(
        urls(cluster), runId, false, Set.of(), 0, 0, VersionPrefix.parse(version), null, false);
  }

  /** The worst case for cleanup: the first member tried is connected but stalled. */
  @Test
  @SystemTest
  void removesItsKeysPromptlyWhileTheLeaderIsPaused(
      @TempDir(factory = EtcdForTests.TempDirs.class) Path workRoot) throws Exception {
    try (LocalClusters clusters = secondCluster(workRoot, EtcdForTests.any().path());
        Cluster theirs = clusters.open(3, "stalled")) {
      String leader = theirs.control().leadership().leader();
      List<Endpoint> leaderFirst = new ArrayList<>(theirs.endpoints());
      leaderFirst.sort(Comparator.comparing(endpoint -> !endpoint.member().equals(leader)));
      ExistingClusters clustersOfTheirs =
          existing(leaderFirst.stream().map(Endpoint::uri).toList());
      try (Cluster opened = clustersOfTheirs.open(3, "r1");
          RawEtcd follower = new RawEtcd(leaderFirst.get(1))) {
        prefill(opened, 4_500);
        EtcdProcesses.pause(EtcdProcesses.member(workRoot, leader));
        long startedNs = Time.SYSTEM.nanoTime();

        opened.tidy(/* hurry= */ false);

        assertThat(Duration.ofNanos(Time.SYSTEM.nanoTime() - startedNs))
            .isLessThan(Duration.ofSeconds(30));
        assertThat(follower.count()).isZero();
      } finally {
        EtcdProcesses.resume(EtcdProcesses.member(workRoot, leader));
      }
    }
  }

  @Test
  void doesNotHashADatabaseAboveTheLimit() throws Exception {
    ExistingSettings small =
        new ExistingSettings(
            urls(cluster), runId, false, Set.of(), 1, 0, VersionPrefix.ANY, null, false);
    try (Cluster opened = existing(small).open(3, "r1")) {
      ClusterSnapshot snapshot = opened.snapshot(true);
      assertThat(snapshot.data()).isEmpty();
      assertThat(snapshot.notHashed()).contains("hashes are only requested up to 1 B");
    }
  }
}
