package org.etcdbench.cli;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;

/** Three hours of the metrics of several clusters, each with one job and one known fault. */
final class GeneratedHistory {
  private static final int SECONDS = 3 * 3600;

  private final Instant end;

  /** The samples by metric, because OpenMetrics keeps those of a metric together. */
  private final ListMultimap<String, Series> all = ArrayListMultimap.create();

  private record Series(String labels, int intervalSec, IntToDoubleFunction valueAtSec) {}

  /** One member, which is healthy unless a test changes it. */
  private final class Member {
    private final Map<String, IntToDoubleFunction> metrics = new LinkedHashMap<>();

    Member(int number) {
      metrics.put("up", sec -> 1);
      metrics.put("etcd_server_id,server_id=\"a" + number + "\"", sec -> 1);
      metrics.put("etcd_server_version,server_version=\"3.5.30\"", sec -> 1);
      metrics.put("process_start_time_seconds", sec -> 1.7e9);
      metrics.put("etcd_server_has_leader", sec -> 1);
      metrics.put("etcd_server_is_leader", sec -> number == 0 ? 1 : 0);
      metrics.put("etcd_server_leader_changes_seen_total", sec -> 1);
      metrics.put("etcd_mvcc_db_total_size_in_bytes", sec -> 1e8);
      metrics.put("etcd_server_quota_backend_bytes", sec -> 2e9);
      slowSyncs(false);
    }

    Member with(String metric, IntToDoubleFunction valueAtSec) {
      metrics.put(metric, valueAtSec);
      return this;
    }

    /** Ten syncs per second, which take 32 to 64 ms in the second hour if they are slow. */
    Member slowSyncs(boolean slow) {
      String bucket = "etcd_disk_wal_fsync_duration_seconds_bucket,le=\"%s\"";
      IntToDoubleFunction fast =
          sec -> 10.0 * (sec - (slow ? Math.max(0, Math.min(3600, sec - 3600)) : 0));
      Stream.of("0.002", "0.032").forEach(bound -> with(bucket.formatted(bound), fast));
      Stream.of("0.064", "+Inf").forEach(bound -> with(bucket.formatted(bound), sec -> 10.0 * sec));
      return this;
    }

    /** In the second hour, a slow watcher gets 3,000 events/s in three passes. */
    Member slowWatcher(boolean slowApplies, boolean slowCommits) {
      IntToDoubleFunction passes = sec -> 3.0 * Math.max(0, Math.min(3600, sec - 3600));
      String applies = "etcd_server_apply_duration_seconds";
      String commits = "etcd_disk_backend_commit_duration_seconds";
      return with("etcd_debugging_mvcc_slow_watcher_total", sec -> inSecondHour(sec) ? 1 : 0)
          .with("etcd_debugging_mvcc_events_total", sec -> 1000 * passes.applyAsDouble(sec))
          .with(applies + "_count,op=\"Put\"", sec -> 200.0 * sec)
          .with(
              applies + "_bucket,op=\"Put\",le=\"0.1024\"",
              sec -> 200.0 * sec - (slowApplies ? passes.applyAsDouble(sec) : 0))
          .with(commits + "_count", sec -> 4.0 * sec)
          .with(
              commits + "_bucket,le=\"0.064\"",
              sec -> 4.0 * sec - (slowCommits ? passes.applyAsDouble(sec) : 0));
    }

    /** In the second hour, a sync takes over 1 s each minute, and delays two heartbeats. */
    Member stalls(boolean stalling) {
      IntToDoubleFunction stalls =
          sec -> stalling ? Math.floorDiv(Math.max(0, Math.min(3600, sec - 3600)), 60) : 0;
      String syncs = "etcd_disk_wal_fsync_duration_seconds";
      return with(syncs + "_count", sec -> 10.0 * sec + stalls.applyAsDouble(sec))
          .with(syncs + "_bucket,le=\"1.024\"", sec -> 10.0 * sec)
          .with("etcd_server_heartbeat_send_failures_total", sec -> 2 * stalls.applyAsDouble(sec));
    }

    Member downInSecondHour(boolean down) {
      metrics.replaceAll(
          (metric, values) ->
              sec ->
                  down && inSecondHour(sec)
                      ? (metric.equals("up") ? 0 : Double.NaN)
                      : values.applyAsDouble(sec));
      return this;
    }

    void add(String job, String labels, int intervalSec) {
      metrics.forEach(
          (metric, values) -> {
            String name = metric.replaceFirst(",.*", "");
            all.put(
                name,
                new Series(
                    "job=\"etcd-" + job + "\"," + labels + metric.substring(name.length()),
                    intervalSec,
                    values));
          });
    }
  }

  GeneratedHistory(Instant end) {
    this.end = end;
    for (int i = 0; i < 3; i++) {
      addMember(i);
    }
  }

  private void addMember(int number) {
    String instance = "instance=\"m" + number + "\"";
    new Member(number).add("healthy", instance + ",replica=\"a\"", 30);
    new Member(number).add("healthy", instance + ",replica=\"b\"", 30);
    new Member(number)
        .with("etcd_mvcc_db_total_size_in_bytes", sec -> 1.8e9)
        .add("quota", instance, 30);
    new Member(number)
        .downInSecondHour(number == 2)
        .add("nodes", "instance=\"127.0.0.1:2381\",node=\"n" + number + "\"", 30);
    new Member(number).add("twins", instance + ",env=\"test\"", 30);
    new Member(number)
        .with("process_start_time_seconds", sec -> 1.6e9)
        .with("etcd_server_has_leader", sec -> number == 1 && inSecondHour(sec) ? 0 : 1)
        .add("twins", instance + ",env=\"prod\"", 30);
    new Member(number)
        .with("etcd_server_leader_changes_seen_total", sec -> Double.NaN)
        .with(
            "etcd_server_is_leader",
            sec -> number == (inSecondHour(sec) ? (sec / 120 + 1) % 3 : 0) ? 1 : 0)
        .add("minimal", instance, 30);
    new Member(number).slowWatcher(number > 0, number == 2).add("watcher", instance, 30);
    new Member(number).stalls(number == 0).add("stalls", instance, 30);
    new Member(number).slowSyncs(number == 1).add("120", instance, 120);
    new Member(number).slowSyncs(number == 1).add("300", instance, 300);
  }

  private static boolean inSecondHour(int sec) {
    return sec / 3600 == 1;
  }

  /** Writes the samples with times in seconds for OpenMetrics, or else in milliseconds. */
  Path write(Path file, boolean openMetrics) throws IOException {
    try (Writer out = Files.newBufferedWriter(file)) {
      for (Map.Entry<String, Series> metric : all.entries()) {
        Series series = metric.getValue();
        for (int sec = 0; sec <= SECONDS; sec += series.intervalSec()) {
          double value = series.valueAtSec().applyAsDouble(sec);
          long timeSec = end.getEpochSecond() - SECONDS + sec;
          if (!Double.isNaN(value)) {
            out.write(
                metric.getKey()
                    + "{"
                    + series.labels()
                    + "} "
                    + value
                    + " "
                    + timeSec
                    + (openMetrics ? "\n" : "000\n"));
          }
        }
      }
      out.write(openMetrics ? "# EOF\n" : "");
    }
    return file;
  }
}
