package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BusyMachine;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.member.DataHashes;
import org.etcdbench.core.run.RecordingListener;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;

/** Checks that runs leave an existing cluster intact and report its problems. */
class SafetyIT extends RunsOnExistingMembers {

  private static Map<ByteString, Long> revisions(RawEtcd member) {
    Map<ByteString, Long> revisions = new TreeMap<>(ByteString.unsignedLexicographicalComparator());
    for (KeyValue pair : member.all()) {
      revisions.put(pair.getKey(), pair.getModRevision());
    }
    return revisions;
  }

  @Test
  void writesAndDeletesNoKeyOutsideOfItsPrefix() throws Exception {
    try (LocalClusters local = local("3.5");
        Cluster cluster = local.open(3, "theirs");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      // includes the keys that sort just before and after the benchmark's prefix
      List.of("a", "/etcd-bench", "/etcd-bench/", "/etcd-bench/is", "/etcd-bench/it", "z")
          .forEach(key -> raw.put(key, "theirs"));
      List.of("/etcd-bench/it0", "/etcd-bench/iu/1", "/registry/pods/default/p", "\u007f")
          .forEach(key -> raw.put(key, "theirs"));
      Map<ByteString, Long> before = revisions(raw);
      long revision = raw.revision();

      Benchmark.End end =
          run(
              puts(3, 100, new IterationLength.Requests(1_000, false)),
              existing(cluster, Set.of()),
              2);

      assertThat(end.failed()).isEmpty();
      assertThat(end.result().scenarios().get(0).runs())
          .hasSize(2)
          .allSatisfy(run -> assertThat(of(run, Code.LEFT_BEHIND)).isEmpty());
      assertThat(raw.revision()).isGreaterThan(revision + 2_000);
      assertThat(revisions(raw)).hasSize(10).isEqualTo(before);
    }
  }

  @Test
  void saysWhatTheClusterWasBeforeAndAfter() throws Exception {
    try (LocalClusters local = local("3.5");
        Cluster cluster = local.open(3, "theirs")) {
      Scenario scenario = puts(3, 1_000, new IterationLength.Requests(2_000, false));
      long foreseenBytes = WriteForecast.foreseenBytes(plan(scenario, 1));

      RunResult run = onlyRun(run(scenario, existing(cluster, Set.of()), 1).result());

      for (ClusterSnapshot snapshot : List.of(run.before(), run.after())) {
        assertThat(snapshot.listed().orElseThrow()).hasSize(3);
        assertThat(snapshot.others()).isEmpty();
        assertThat(snapshot.alarms()).isEmpty();
        assertThat(snapshot.data()).map(DataHashes::verdict).contains(DataHashes.Verdict.EQUAL);
        assertThat(snapshot.members())
            .hasSize(3)
            .allMatch(member -> member.quota().equals(Optional.of(8L << 30)));
      }
      assertThat(run.clusterChange().orElseThrow().members())
          .hasSize(3)
          .allSatisfy(
              member -> {
                assertThat(member.revisions()).isGreaterThanOrEqualTo(2_000);
                assertThat(member.raftIndex()).isGreaterThanOrEqualTo(2_000);
                assertThat(member.lag()).isZero();
                assertThat(foreseenBytes).isBetween(member.dbSizeBytes(), 4 * member.dbSizeBytes());
              });
      assertThat(run.findings())
          .extracting(Finding::code)
          .doesNotContain(
              Code.DATA_DIFFERS,
              Code.DATA_NOT_COMPARED,
              Code.MEMBER_LAGS,
              Code.MEMBERS_CHANGED,
              Code.QUOTA_UNKNOWN,
              Code.AFTERMATH);
    }
  }

  @Test
  @SystemTest
  void namesAMemberThatMissedOneStatusRequest() throws Exception {
    try (LocalClusters local = local("3.5");
        WatchedClusters clusters = new WatchedClusters(local, members -> {})) {
      clusters.onStatuses(
          statuses ->
              statuses.stream()
                  .filter(status -> !status.answered())
                  .forEach(
                      status ->
                          EtcdProcesses.resume(EtcdProcesses.member(workRoot, status.name()))));
      RecordingListener listener =
          new RecordingListener(() -> EtcdProcesses.pause(follower(clusters.last())));
      Scenario scenario =
          puts(3, 100, new IterationLength.Time(Duration.ofSeconds(6)), new ClosedLoad(3, 3));

      BenchResult result = run(scenario, clusters, 1, listener).result();
      RunResult run = onlyRun(result);

      Cause cause = result.scenarios().get(0).foundCause().orElseThrow();
      assertThat(BusyMachine.otherMainCauseOf(result.scenarios().get(0)))
          .isEqualTo(Cause.Kind.MEMBER);
      assertThat(cause.text()).contains("did not respond from ");
      assertThat(of(run, Code.MEMBER_LOST)).isEmpty();
      assertThat(of(run, Code.MEMBER_SILENT))
          .anySatisfy(
              text ->
                  assertThat(text)
                      .matches("member m\\d did not respond from \\S+Z to \\S+Z: .*iteration 1"));
      assertThat(run.after().data()).map(DataHashes::verdict).contains(DataHashes.Verdict.EQUAL);
    }
  }

  private ProcessHandle follower(Cluster cluster) {
    MemberStatus follower =
        cluster.control().statuses().stream()
            .filter(status -> !status.leader())
            .findFirst()
            .orElseThrow();
    return EtcdProcesses.member(workRoot, follower.name());
  }
}
