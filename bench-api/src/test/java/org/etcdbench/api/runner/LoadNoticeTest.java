package org.etcdbench.api.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.cluster.ListedMember;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.run.LoadFootprint;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadNoticeTest {

  private static List<MemberStatus> members(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(
            i ->
                new MemberStatus(
                    "m" + i,
                    "http://etcd-" + i + ":2379",
                    "id" + i,
                    "3.5.21",
                    i == 1,
                    false,
                    2,
                    9,
                    9,
                    20_000,
                    20_000,
                    List.of()))
        .toList();
  }

  private static List<ListedMember> listed(int count) {
    return members(count).stream()
        .map(member -> new ListedMember(member.id(), member.name(), List.of(), false))
        .toList();
  }

  private static List<String> notice(Plan plan, int named, boolean keep) {
    Safety safety = new Safety(false, keep, false, Set.of(), 0, OptionalLong.empty());
    ExistingMembers cluster =
        new ExistingMembers(
            List.of(), Access.OPEN, safety, listed(3), List.of(), members(named), Time.SYSTEM);
    return new LoadNotice(cluster, plan, LoadFootprint.of(plan)).ofRuns(Duration.ZERO);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          operation: put, compact-interval: 5m, rate: 10                   | Compaction: every 5m, the history of all keys
          operation: watch, watchers: 100, watch-keys: 20, rate: 10        | 1 connection, 100 watchers (50 events/s)
          operation: stm, load: 1/5, measurement: { total: 9 }             | Writes: as many as the cluster accepts
          operation: stm, load: 1/5, measurement: { total: 9 }, stm-locker: rpc | 2 connections, 5 leases
          """)
  void announcesCompactionsSingleKeysRetriesAndLocks(String test, String expected) {
    Plan plan = TestProfiles.plan("{ warmup: { iterations: 0 }, scenarios: [{ " + test + " }] }");

    assertThat(notice(plan, 3, false)).anyMatch(line -> line.contains(expected));
  }

  @Test
  void announcesTheClusterTheLoadThePrefillAndTheCleanup() {
    Plan plan =
        TestProfiles.plan(
            """
            runs: 2
            warmup: { iterations: 0 }
            measurement: { iterations: 1, time: 10s }
            scenarios: [{ operation: [put, range], rate: 50, target: all, key-space: 2000 }]
            """);

    assertThat(notice(plan, 3, false))
        .containsExactly(
            "Cluster: 3 members, etcd 3.5.21, at http://etcd-1:2379, http://etcd-2:2379, http://etcd-3:2379",
            "Load: 2 tests x 2 runs, 50 requests/s; about 53 s in total",
            "Peak: 1 connection, about 12.9 KiB/s of data",
            "Prefill: 4,000 keys, 1.0 MiB, at up to 1,000 keys/s and 1.0 MiB/s",
            "Writes: at most 6,036 under /etcd-bench/, including prefill, leases and cleanup; up to 3.3 MiB in each member's database",
            "Cleanup: the keys are deleted after each run, at up to 5,000 keys/s",
            "Stops if the leader changes or the probe read is too slow: --stop-if 'p99>100ms'");
  }

  @Test
  void promisesNoBoundForALoadAtFullSpeed() {
    Plan plan =
        TestProfiles.plan(
            "scenarios: [{ operation: put, load: [1/1, 10/100] }]", "runs=1", "stop-if=never");

    assertThat(String.join("\n", notice(plan, 2, true)))
        .contains(
            "3 members, of which 2 are used, ",
            "2 tests x 1 run, full speed with up to 100 clients; ",
            "each iteration by 75%",
            "Writes: as many as the cluster accepts",
            "the keys are kept")
        .endsWith("Does not stop when other clients are slow: --stop-if never");
  }

  @Test
  void promisesNoBoundForCustomCode() {
    Plan plan =
        TestProfiles.plan("scenarios: [{ operation: put }]").with(List.of(Scenarios.custom()));

    assertThat(String.join("\n", notice(plan, 3, false)))
        .contains("Writes: unknown")
        .doesNotContain("at most");
  }

  @Test
  void includesReplacementsInTheAnnouncedWrites() {
    Plan plan = TestProfiles.gentle("quick", "runs=3");
    long ofFourRuns =
        LoadFootprint.of(TestProfiles.gentle("quick", "runs=4")).raftEntries().orElseThrow();

    assertThat(String.join(" ", notice(plan, 3, false)).replace(",", ""))
        .contains("at most " + ofFourRuns);
  }
}
