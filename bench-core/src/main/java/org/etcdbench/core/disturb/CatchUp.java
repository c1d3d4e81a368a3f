package org.etcdbench.core.disturb;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Detects when a new member has caught up. etcd allows promotion once a learner reaches 90% of the
 * leader's log index, which can be much earlier. Times are in nanoseconds from any fixed origin.
 */
final class CatchUp {
  /** {@code readyPercent} in etcd's {@code server.go}. */
  static final double READY = 0.9;

  /** The maximum replication lag of a member that has caught up. */
  static final Duration MAX_BEHIND = Duration.ofSeconds(1);

  /** How long the lag must stay within the maximum. */
  static final Duration STEADY = Duration.ofSeconds(2);

  /** A sample of the leader's commit index. */
  private record Leader(long atNs, long index) {}

  private final Deque<Leader> leader = new ArrayDeque<>();
  private OptionalLong promotableNs = OptionalLong.empty();
  private OptionalLong nearSinceNs = OptionalLong.empty();
  private OptionalLong caughtUpNs = OptionalLong.empty();

  /** Records the leader's commit index. */
  void leader(long atNs, long index) {
    leader.addLast(new Leader(atNs, index));
    while (leader.size() > 1 && leader.getFirst().atNs() < atNs - 2 * MAX_BEHIND.toNanos()) {
      leader.removeFirst();
    }
  }

  /** Records the new member's raft index and applied index. */
  void learner(long atNs, long index, long applied) {
    if (leader.isEmpty()) {
      return;
    }
    long latest = leader.getLast().index();
    if (promotableNs.isEmpty() && index >= READY * latest) {
      promotableNs = OptionalLong.of(atNs);
    }
    long aSecondAgo =
        leader.stream()
            .filter(seen -> seen.atNs() <= atNs - MAX_BEHIND.toNanos())
            .mapToLong(Leader::index)
            .max()
            .orElse(latest);
    if (applied < aSecondAgo) {
      nearSinceNs = OptionalLong.empty();
    } else if (nearSinceNs.isEmpty()) {
      nearSinceNs = OptionalLong.of(atNs);
    }
    if (caughtUpNs.isEmpty()
        && nearSinceNs.isPresent()
        && atNs - nearSinceNs.getAsLong() >= STEADY.toNanos()) {
      caughtUpNs = nearSinceNs;
    }
  }

  /** Returns when the learner became eligible for promotion; empty if it is not yet. */
  OptionalLong promotableNs() {
    return promotableNs;
  }

  /** Returns when the lag settled at one second or less; empty if it has not. */
  OptionalLong caughtUpNs() {
    return caughtUpNs;
  }
}
