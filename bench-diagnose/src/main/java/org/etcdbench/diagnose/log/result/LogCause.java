package org.etcdbench.diagnose.log.result;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * One reason why members were slow, with its evidence.
 *
 * @param member the member affected for the longest time
 * @param held how long that member was affected; overlapping events count once
 * @param events number of related events on all members, such as slow syncs; an election or a
 *     compaction counts once
 * @param longest duration of the longest event; zero if events have no duration
 * @param waitingRequests slow requests delayed by this cause
 * @param lateHeartbeats late heartbeats that coincided with this cause
 * @param episodes the separate periods in which it delayed any member
 * @param members all members that it delayed
 * @param slowCompactions for a compaction, the members that took much longer than others
 */
public record LogCause(
    Kind kind,
    String member,
    Duration held,
    long events,
    Duration longest,
    long waitingRequests,
    long lateHeartbeats,
    long episodes,
    List<Member> members,
    List<SlowCompactions> slowCompactions) {

  public LogCause {
    members = List.copyOf(members);
    slowCompactions = List.copyOf(slowCompactions);
  }

  /**
   * A member that was delayed.
   *
   * @param held for how long; overlapping events count once
   */
  public record Member(String name, Duration held) {}

  /**
   * A member that took much longer than another for the same compactions.
   *
   * @param usual the median of its times
   * @param fastest the median of the times of the fastest members
   */
  public record SlowCompactions(String member, Duration usual, Duration fastest) {}

  /** The causes in order of precedence. A delay is attributed to the first that matches. */
  public enum Kind {
    /** The database reached its quota. */
    QUOTA,
    /** A WAL sync took more than a second. */
    SLOW_DISK,
    /** A member blocks all requests while it is defragmented. */
    DEFRAGMENTATION,
    /** A member had no leader for longer than an election takes, or lost contact with it. */
    NO_LEADER,
    /** A leader was lost, not by a transfer. */
    ELECTIONS,
    /** Expensive reads. */
    LARGE_LISTS,
    /** Expensive writes and deletions. */
    LARGE_WRITES,
    /** Many clients logged in, and each login hashes a password. */
    AUTHENTICATION,
    /** Leases with many keys were revoked or expired. */
    LEASE_REVOCATIONS,
    /** Requests were slow while history was compacted. */
    COMPACTION,
    /** The leader stalled with no other known cause. */
    LATE_HEARTBEATS,
    /**
     * Small requests spent their time within the member, as when it waits for its disk or a CPU.
     */
    MEMBER_STALLED,
    /** A peer was unreachable or fell behind. */
    PEERS,
    /** Requests were slow with no known cause. */
    UNEXPLAINED;

    /** Returns the name used in JSON, such as {@code slow-disk}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
