package org.etcdbench.diagnose.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Late heartbeats and long syncs in dumps of the leader of three members. */
class StallMetricsTest {
  private static String dump(int hours, int lateHeartbeats, int longSyncs) {
    int fast = 70_000 * (hours + 1);
    return """
        etcd_disk_wal_fsync_duration_seconds_bucket{le="0.004"} %1$d
        etcd_disk_wal_fsync_duration_seconds_bucket{le="1.024"} %1$d
        etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} %2$d
        etcd_disk_wal_fsync_duration_seconds_count %2$d
        etcd_network_active_peers{Local="a1",Remote="b2"} 1
        etcd_network_active_peers{Local="a1",Remote="c3"} 1
        etcd_server_heartbeat_send_failures_total %3$d
        go_memstats_last_gc_time_seconds %4$d
        process_start_time_seconds 1790000000
        """
        .formatted(fast, fast + longSyncs, lateHeartbeats, 1_790_000_000 + 3600 * hours);
  }

  private static String problems(String... dumps) throws Exception {
    return DiagnoserTest.diagnose(dumps).problems().stream()
        .map(one -> one.severity() + " " + one.code())
        .collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @CsvSource({
    "6, 0, 0, ''",
    "6, 600, 0, WARNING late-heartbeats",
    "6, 13, 0, WARNING late-heartbeats",
    "6, 12, 0, NOTE late-heartbeats",
    "1, 2, 0, NOTE late-heartbeats",
    "500, 600, 0, NOTE late-heartbeats",
    "6, 0, 120, WARNING slow-disk",
    "6, 0, 1, WARNING slow-disk",
    "500, 0, 5, NOTE slow-disk",
    "0, 600, 0, WARNING late-heartbeats",
    "0, 0, 1, NOTE slow-disk"
  })
  void stallsAreWeighedByTheUptimeOrByADayIfThatIsUnknown(
      int hours, int lateHeartbeats, int longSyncs, String problems) throws Exception {
    assertThat(problems(dump(hours, lateHeartbeats, longSyncs))).isEqualTo(problems);
  }

  @ParameterizedTest
  @CsvSource({
    "2, 0, NOTE late-heartbeats",
    "20, 0, WARNING late-heartbeats",
    "0, 1, WARNING slow-disk"
  })
  void stallsBetweenTwoDumpsAreWeighedByTheInterval(
      int lateHeartbeats, int longSyncs, String problems) throws Exception {
    assertThat(problems(dump(500, 0, 0), dump(501, lateHeartbeats, longSyncs))).isEqualTo(problems);
  }
}
