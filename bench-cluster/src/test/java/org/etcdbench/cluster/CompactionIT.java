package org.etcdbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.member.DataHashes;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests compaction on real members that are slowed down to mimic millions of revisions. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTest
class CompactionIT {
  private static final List<String> KEYS = IntStream.range(0, 100).mapToObj(i -> "k" + i).toList();

  private LocalClusters clusters;
  private Cluster cluster;
  private RawEtcd raw;

  @BeforeAll
  void openCluster() throws Exception {
    clusters =
        LocalClusters.prepare(
            EtcdForTests.settings(
                EtcdForTests.version("3.5"),
                EtcdForTests.workRoot("compaction"),
                "--experimental-compaction-batch-limit=10"),
            Time.SYSTEM);
    cluster = clusters.open(3, "slow");
    raw = new RawEtcd(cluster.endpoints().get(0));
  }

  @AfterAll
  void closeCluster() throws Exception {
    raw.close();
    cluster.close();
    clusters.close();
  }

  /** Writes 1,000 key versions, which take 100 batches to compact. */
  private void writeHistory() {
    for (int i = 0; i < 10; i++) {
      raw.putAll(KEYS, "value" + i);
    }
  }

  /** Counts the finished compactions in each member's log. */
  private List<Integer> removals() throws Exception {
    List<Integer> removals = new ArrayList<>();
    for (Path log : cluster.logs().values()) {
      removals.add(Files.readString(log).split("finished scheduled compaction", -1).length - 1);
    }
    return removals;
  }

  @Test
  void waitsUntilAllMembersHaveRemovedHistoryThoughNoneAnswersInTime() throws Exception {
    writeHistory();
    List<Integer> before = removals();

    try (MemberLinks members =
        MemberLinks.open(
            cluster.endpoints().stream().map(one -> new MemberAddress(one, null)).toList(),
            Access.OPEN,
            cluster.tokens(),
            Time.SYSTEM)) {
      new Compaction(members, Time.SYSTEM, Duration.ofMillis(300)).upTo(raw.revision());
    }

    assertThat(removals()).containsExactlyElementsOf(before.stream().map(n -> n + 1).toList());
    assertThat(raw.get(KEYS.get(0))).containsExactly("value9");
  }

  /** Without a live key, etcd's hash includes revisions that are pending removal. */
  @Test
  void findsEqualHashesDuringACompactionWithoutLiveKeys() throws Exception {
    writeHistory();
    raw.deleteAll();
    long revision = raw.revision();
    CompletableFuture<Void> removal = CompletableFuture.runAsync(() -> raw.compact(revision));
    List<URI> urls = cluster.endpoints().stream().map(Endpoint::uri).toList();

    try (Operator operator = Operator.open(urls, Access.OPEN, Time.SYSTEM)) {
      // advance the revision, because members may have cached the hash of the compacted one
      raw.put("later", "value");
      raw.deleteAll();

      assertThat(operator.hashes().verdict()).isEqualTo(DataHashes.Verdict.EQUAL);
    }
    removal.join();
  }
}
