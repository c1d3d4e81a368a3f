package org.etcdbench.core.result.log;

import java.time.Duration;
import java.util.Locale;

/**
 * One reason why members were slow, with its evidence.
 *
 * @param member the member that it affected for the longest time
 * @param held for how long it affected that member; overlapping events count once
 * @param events its own events on all members, such as slow syncs or expensive requests
 * @param longest the longest of those; zero if they have no duration
 * @param waitingRequests slow requests that waited for it
 * @param lateHeartbeats late heartbeats that coincided with it
 */
public record LogCause(
    Kind kind,
    String member,
    Duration held,
    long events,
    Duration longest,
    long waitingRequests,
    long lateHeartbeats) {

  /** A delay that coincides with several is attributed to the first, in this order. */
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
    /** Requests were slow while history was compacted. */
    COMPACTION,
    /** The leader stalled, and nothing above coincided. */
    LATE_HEARTBEATS,
    /** A peer was unreachable or fell behind. */
    PEERS,
    /** Requests were slow, and nothing above coincided. */
    UNEXPLAINED;

    /** Its name in JSON: {@code slow-disk}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
