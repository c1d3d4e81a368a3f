package org.etcdbench.diagnose.log;

import org.etcdbench.diagnose.log.result.LogCause;

/** The evidence for one cause on one member. */
final class CauseTally {
  private final LogCause.Kind kind;

  /** Periods in which the cause was active. Overlapping delays are attributed to it. */
  private final Periods active = new Periods();

  /** Periods in which the cause is known to have delayed the member. */
  private final Periods held = new Periods();

  private long events;
  private long longestNs;
  private long waitingRequests;
  private long lateHeartbeats;

  CauseTally(LogCause.Kind kind) {
    this.kind = kind;
  }

  void active(long fromNs, long toNs) {
    active.add(fromNs, toNs);
  }

  void held(long fromNs, long toNs) {
    held.add(fromNs, toNs);
  }

  void event(long tookNs) {
    events++;
    longestNs = Math.max(longestNs, tookNs);
  }

  /** Adds events that have no duration. */
  void events(long count) {
    events += count;
  }

  /**
   * Whether the cause covers at least half of a delay. Any overlap suffices for a lost leader,
   * because a forwarded write waits for its timeout, long after the election.
   */
  boolean explains(long fromNs, long toNs) {
    long coveredNs = active.coveredNs(fromNs, toNs);
    boolean leaderless = kind == LogCause.Kind.NO_LEADER || kind == LogCause.Kind.ELECTIONS;
    return coveredNs > 0 && (leaderless || 2 * coveredNs >= toNs - fromNs);
  }

  void requestWaited() {
    waitingRequests++;
  }

  void heartbeatWaited() {
    lateHeartbeats++;
  }

  /** Adds the evidence of this member to that of the cluster. */
  void addTo(ClusterCause cluster, String member) {
    cluster.add(member, held, events, longestNs, waitingRequests, lateHeartbeats);
  }
}
