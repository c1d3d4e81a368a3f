package org.etcdbench.diagnose.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.diagnose;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.serious;

import java.util.List;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.ClusterDiagnosis;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Ranking;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatcherMetricsTest {
  private static final String CODE = "lagging-watcher";

  /** The metrics of etcd 3.4, which has no histogram of applies. */
  private static String dump(
      int watchers, int slowApplies, int commits, int slowCommits, int events) {
    return """
        etcd_server_id{server_id="a1"} 1
        etcd_debugging_mvcc_slow_watcher_total %d
        etcd_server_slow_apply_total %d
        etcd_disk_backend_commit_duration_seconds_count %d
        etcd_disk_backend_commit_duration_seconds_bucket{le="0.064"} %d
        etcd_debugging_mvcc_events_total %d
        """
        .formatted(watchers, slowApplies, commits, commits - slowCommits, events);
  }

  @ParameterizedTest
  @CsvSource({
    "a backlog, 1, 21, 0, 29000, true",
    "a backlog with many waiting reads, 1, 900, 0, 29000, true",
    "no slow watcher, 0, 21, 0, 29000, false",
    "no slow request, 1, 0, 0, 29000, false",
    "a slow disk, 1, 21, 26, 29000, false",
    "a client that reads nothing, 1, 21, 0, 300, false"
  })
  void aWatcherIsNamedOnlyIfItExplainsTheDelays(
      String situation, int watchers, int slowApplies, int slowCommits, int events, boolean named)
      throws Exception {
    ClusterDiagnosis found =
        diagnose(dump(0, 0, 9000, 0, 0), dump(watchers, slowApplies, 9026, slowCommits, events));

    assertThat(found.problems())
        .as(situation)
        .filteredOn(one -> one.code().equals(CODE))
        .hasSize(named ? 1 : 0)
        .allMatch(one -> one.severity() == Severity.WARNING);
  }

  @Test
  void earlierDelaysDoNotCountIfRecentWritesWereFast() throws Exception {
    assertThat(serious(diagnose(dump(1, 50, 100, 0, 90_000), dump(1, 50, 200, 0, 90_000))))
        .doesNotContain(CODE);
  }

  @Test
  void slowReadsDoNotCountIfTheHistogramShowsFastApplies() throws Exception {
    String applies =
        """
        etcd_server_apply_duration_seconds_count{op="Put"} 500
        etcd_server_apply_duration_seconds_bucket{op="Put",le="0.1024"} 500
        """;

    assertThat(serious(diagnose(dump(1, 21, 26, 0, 29_000)))).contains(CODE);
    assertThat(serious(diagnose(dump(1, 21, 26, 0, 29_000) + applies))).doesNotContain(CODE);
  }

  @Test
  void oneDumpAfterALongUptimeIsANoteUntilALogShowsUnexplainedDelays() throws Exception {
    ClusterDiagnosis found = diagnose(dump(1, 21, 900_000, 0, 29_000));
    Problem logged =
        Problem.of(Fault.UNEXPLAINED, Source.LOG.onCluster(Signal.LOG_LINES, 21, "Slow."));

    assertThat(serious(found)).isEmpty();
    assertThat(Ranking.of(List.of(logged), found))
        .extracting(Problem::code)
        .containsExactly(CODE, "unexplained");
  }

  @Test
  void theGaugeAloneIsMissingEvidence() throws Exception {
    assertThat(
            diagnose("etcd_server_has_leader 1\netcd_debugging_mvcc_slow_watcher_total 2\n").gaps())
        .anyMatch(gap -> gap.what().contains("slow watchers"));
  }
}
