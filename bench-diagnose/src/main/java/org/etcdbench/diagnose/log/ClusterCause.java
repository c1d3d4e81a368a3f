package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.etcdbench.diagnose.log.result.LogCause;

/** Joins the evidence of all members for one cause. */
final class ClusterCause {
  /** Delays that follow each other within this time are one episode. */
  private static final long EPISODE_GAP_NS = Duration.ofSeconds(1).toNanos();

  private record Share(long heldNs, long events) {
    Share plus(Share other) {
      return new Share(heldNs + other.heldNs, events + other.events);
    }
  }

  private final LogCause.Kind kind;

  /** By member. One may have several files. */
  private final Map<String, Share> shares = new LinkedHashMap<>();

  private final Periods episodes = new Periods();
  private long longestNs;
  private long waitingRequests;
  private long lateHeartbeats;

  ClusterCause(LogCause.Kind kind) {
    this.kind = kind;
  }

  void add(
      String member, Periods held, long events, long ownLongestNs, long requests, long heartbeats) {
    shares.merge(member, new Share(held.totalNs(), events), Share::plus);
    episodes.addAll(held, EPISODE_GAP_NS);
    longestNs = Math.max(longestNs, ownLongestNs);
    waitingRequests += requests;
    lateHeartbeats += heartbeats;
  }

  /** Counts an election or a compaction once, although every member logs it. */
  private long events(RaftTerms terms, CompactionTally compactions) {
    LongSummaryStatistics events =
        shares.values().stream().mapToLong(Share::events).summaryStatistics();
    return switch (kind) {
      case ELECTIONS -> terms.losses();
      case COMPACTION -> Math.max(events.getMax(), compactions.count());
      default -> events.getSum();
    };
  }

  LogCause cause(RaftTerms terms, CompactionTally compactions) {
    Map.Entry<String, Share> worst =
        Collections.max(
            shares.entrySet(),
            Map.Entry.comparingByValue(
                Comparator.comparingLong(Share::heldNs).thenComparingLong(Share::events)));
    return new LogCause(
        kind,
        worst.getKey(),
        Duration.ofNanos(worst.getValue().heldNs()),
        events(terms, compactions),
        Duration.ofNanos(longestNs),
        waitingRequests,
        lateHeartbeats,
        episodes.count(),
        shares.entrySet().stream()
            .filter(one -> one.getValue().heldNs() > 0)
            .map(
                one -> new LogCause.Member(one.getKey(), Duration.ofNanos(one.getValue().heldNs())))
            .toList(),
        kind == LogCause.Kind.COMPACTION ? compactions.slowMembers() : List.of());
  }
}
