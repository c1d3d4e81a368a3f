package org.etcdbench.diagnose.rules;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;

/**
 * Judges the stalls that a member counted, which are too few to move a p99. A few in a long period
 * are a note.
 *
 * @param period completes a sentence, as in {@code since its start}
 */
public record Stalls(Source source, String member, Duration length, String period) {

  /** The bucket bound that is nearest to the 1 s from which etcd logs a sync. */
  public static final double LONG_SYNC_SEC = 1.024;

  /** Makes a single stall a note, and those that recur a warning. */
  private static final Duration ASSUMED_UPTIME = Duration.ofDays(1);

  /** How often the members of a healthy cluster may stall briefly in this time, also in a log. */
  public static long tolerated(Duration time) {
    return Math.max(2, time.toHours());
  }

  /** Judges the increase between a member's first and last dump, and its totals. */
  static List<Problem> check(
      String member, List<MetricsDump> ordered, Optional<Duration> interval) {
    MetricsDump first = ordered.get(0);
    MetricsDump last = ordered.get(ordered.size() - 1);
    long followers = last.activePeers().values().stream().filter(active -> active).count();
    // the uptimes are exact to 2 minutes
    Duration between =
        interval
            .or(() -> last.uptime().flatMap(now -> first.uptime().map(now::minus)))
            .orElse(Duration.ZERO);
    Stalls recent = new Stalls(Source.METRICS, member, between, MetricsDump.between(interval));
    Stalls total =
        new Stalls(
            Source.METRICS,
            member,
            last.uptime().orElse(ASSUMED_UPTIME),
            last.uptime().map(time -> "in the " + Units.period(time) + " ").orElse("")
                + "since its start");
    return Stream.concat(
            last.since(first).stream().flatMap(increase -> recent.in(increase, followers)),
            total.in(last, followers))
        .toList();
  }

  private Stream<Problem> in(MetricsDump counts, long followers) {
    double syncs = counts.above(EtcdMetric.WAL_SYNC, LONG_SYNC_SEC).orElse(0);
    return Stream.concat(
        longSyncs((long) syncs).stream(),
        lateHeartbeats((long) counts.increase(EtcdMetric.LATE_HEARTBEATS), followers).stream());
  }

  /** A sync this long can cost an election, so one in a day is a warning. */
  Optional<Problem> longSyncs(long count) {
    return problem(
        Fault.SLOW_DISK,
        Signal.LONG_SYNCS,
        count,
        length.toDays(),
        Units.groupedCount(count, "WAL sync") + " took over 1 s");
  }

  Optional<Problem> lateHeartbeats(long count, long followers) {
    return problem(
        Fault.LATE_HEARTBEATS,
        Signal.LATE_HEARTBEATS,
        count,
        // an excerpt of the metrics may lack the peers, and most clusters have three members
        tolerated(length) * (followers == 0 ? 2 : followers),
        Units.groupedCount(count, "heartbeat") + (count == 1 ? " was" : " were") + " sent late");
  }

  private Optional<Problem> problem(
      Fault fault, Signal signal, long count, long tolerated, String what) {
    String sentence = "On %s, %s %s.".formatted(member, what, period);
    return Optional.of(
            Problem.of(fault, source.on(member, signal, (double) count, sentence))
                .as(count > tolerated ? Severity.WARNING : Severity.NOTE))
        .filter(any -> count > 0);
  }
}
