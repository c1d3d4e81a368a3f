package org.etcdbench.core.internal.diagnosis;

import java.util.Optional;
import org.etcdbench.core.internal.Units;

/**
 * A latency histogram of etcd with the limits on its p99. The limits come from etcd's FAQ and from
 * the alerts in its {@code contrib/mixin}.
 */
public enum LatencyMetric {
  WAL_SYNC("etcd_disk_wal_fsync_duration_seconds", "WAL syncs", 1, 10, 1000, Fault.SLOW_DISK),
  COMMIT(
      "etcd_disk_backend_commit_duration_seconds",
      "backend commits",
      1,
      25,
      Double.POSITIVE_INFINITY,
      Fault.SLOW_DISK),
  ROUND_TRIP(
      "etcd_network_peer_round_trip_time_seconds",
      "peer round trips",
      0.1,
      150,
      Double.POSITIVE_INFINITY,
      Fault.SLOW_NETWORK);

  /** With fewer observations, the p99 is just the slowest one. */
  public static final int MIN_SAMPLES = 100;

  private final String metric;
  private final String noun;
  private final double firstBucketMs;
  private final int limitMs;
  private final double criticalMs;
  private final Fault fault;

  LatencyMetric(
      String metric,
      String noun,
      double firstBucketMs,
      int limitMs,
      double criticalMs,
      Fault fault) {
    this.metric = metric;
    this.noun = noun;
    this.firstBucketMs = firstBucketMs;
    this.limitMs = limitMs;
    this.criticalMs = criticalMs;
    this.fault = fault;
  }

  /** The bounds of the bucket that holds a percentile. The upper one may be infinite. */
  public record Range(double fromMs, double toMs) {
    /** Such as {@code between 32 and 64 ms}. */
    public String text() {
      if (Double.isInfinite(toMs)) {
        return "above " + number(fromMs) + " ms";
      }
      return fromMs == 0
          ? "below " + number(toMs) + " ms"
          : "between " + number(fromMs) + " and " + number(toMs) + " ms";
    }

    private static String number(double ms) {
      return ms < 10 ? Units.fixed(ms, 1).replace(".0", "") : Units.number(Math.round(ms));
    }
  }

  public String metric() {
    return metric;
  }

  public String noun() {
    return noun;
  }

  public int limitMs() {
    return limitMs;
  }

  /** The bucket of a value that Prometheus interpolated. Each of etcd's buckets doubles. */
  public Range bucketOf(double ms) {
    // allows for the rounding of a value that lies on a bound
    double doublings = Math.ceil(Math.log(ms / firstBucketMs) / Math.log(2) - 1e-9);
    double toMs = firstBucketMs * Math.pow(2, Math.max(0, doublings));
    return new Range(doublings > 0 ? toMs / 2 : 0, toMs);
  }

  /** Whether the whole bucket lies above the limit. */
  boolean exceeds(Range p99) {
    return p99.fromMs() >= limitMs;
  }

  /**
   * Judges a p99; empty if it is within the limit. A bucket that contains the limit is a note.
   *
   * @param period completes the sentence, as in {@code since the start}
   */
  Optional<Problem> judge(Source source, String member, Range p99, String period) {
    if (p99.toMs() <= limitMs) {
      return Optional.empty();
    }
    String evidence =
        "On %s, the p99 of %s was %s %s; the limit is %s ms."
            .formatted(member, noun, p99.text(), period, limitMs);
    Problem problem = fault.shownBy(source.on(member, Signal.of(this), p99.fromMs(), evidence));
    return Optional.of(
        exceeds(p99)
            ? problem.as(p99.fromMs() >= criticalMs ? Severity.CRITICAL : Severity.WARNING)
            : problem.as(Severity.NOTE).titled("the p99 of " + noun + " is near its limit"));
  }
}
