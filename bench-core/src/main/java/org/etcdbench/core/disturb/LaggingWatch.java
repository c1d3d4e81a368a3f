package org.etcdbench.core.disturb;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.cluster.BacklogWatch;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.WatchLag;
import org.etcdbench.core.result.derived.RequestKind;
import org.etcdbench.core.run.prefill.KeySet;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;

/**
 * A watch that started at an old revision. Every 100 ms, etcd reads the whole backlog under a lock
 * that writes need, but delivers only 1,000 revisions ({@code syncWatchers} in {@code
 * watchable_store.go}).
 *
 * @param remainingRevisions see {@link WatchLag#remainingRevisions}
 * @param openedAt on the clock of the member's metrics
 */
record LaggingWatch(String member, long revisions, long remainingRevisions, Instant openedAt) {
  /** A watch never catches up if the writes outpace it. */
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private static final int DIGITS = 40;
  private static final int VALUE_BYTES = 256;
  private static final int REVISIONS_PER_PASS = 1000;
  private static final Duration BETWEEN_PASSES = Duration.ofMillis(100);

  /** The time to read one revision on two shared CPUs. */
  private static final Duration READ = Duration.ofNanos(9_000);

  /** The time to write one revision of the backlog there. */
  private static final Duration WRITE = Duration.ofNanos(250_000);

  /** Returns the keys to prefill, so that the members have this many revisions. */
  static KeySet backlog(long revisions) {
    return KeySet.of("/backlog/", DIGITS, VALUE_BYTES, revisions).asBacklog();
  }

  /** About how long it takes to write a backlog that is not cached. */
  static Duration expectedWrite(long revisions) {
    return WRITE.multipliedBy(revisions);
  }

  /** About how long a watch takes to catch up. */
  static Duration expected(long revisions) {
    Duration meanPass = BETWEEN_PASSES.plus(READ.multipliedBy(revisions / 2));
    return Comparators.min(LIMIT, meanPass.multipliedBy(revisions / REVISIONS_PER_PASS));
  }

  static LaggingWatch follow(Cluster cluster, Endpoint member, long revisions, Time time)
      throws ClusterException, InterruptedException {
    Instant openedAt = time.now();
    return new LaggingWatch(
        member.member(),
        revisions,
        BacklogWatch.follow(cluster, member, revisions, LIMIT),
        openedAt);
  }

  /**
   * Measures the watch's cost.
   *
   * @param baseline the undisturbed period
   * @param open the period of the watch
   * @param points the metrics of all members, each in the order of time
   */
  WatchLag measure(
      Span baseline, Span open, Map<RequestKind, RequestLog> logs, List<SeriesPoint> points) {
    List<Impacts> impacts =
        logs.entrySet().stream().map(log -> StepImpacts.impacts(log).only(member)).toList();
    Instant closedAt = openedAt.plusNanos(open.lengthNs());
    return new WatchLag(
        member,
        revisions,
        remainingRevisions,
        open.lengthNs() / Units.NS_PER_S,
        impacts.stream().map(one -> one.requests(baseline)).toList(),
        impacts.stream().map(one -> one.requests(open)).toList(),
        residentBytes(points, Instant.MIN, openedAt).reduce((earlier, later) -> later).orElse(null),
        residentBytes(points, openedAt, closedAt).max(Long::compare).orElse(null));
  }

  private Stream<Long> residentBytes(List<SeriesPoint> points, Instant from, Instant to) {
    return points.stream()
        .filter(point -> point.source().equals(SeriesPoint.member(member)))
        .filter(point -> point.at().isAfter(from) && !point.at().isAfter(to))
        .flatMap(point -> point.value(SeriesColumn.RSS_BYTES).stream())
        .map(Double::longValue);
  }
}
