package org.etcdbench.core.observe.logs;

import java.time.Duration;
import org.etcdbench.core.result.log.LogCause;

/** The evidence for one cause on one member. */
final class CauseTally {
  private final LogCause.Kind kind;

  /** When its events happened; a delay during these waited for it. */
  private final Periods active = new Periods();

  /** When it is known to have delayed the member. */
  private final Periods held = new Periods();

  private long events;
  private long longestNs;
  private long waitingRequests;
  private long lateHeartbeats;

  CauseTally(LogCause.Kind kind) {
    this.kind = kind;
  }

  /** Marks a time in which it may have delayed others. */
  void active(long fromNs, long toNs) {
    active.add(fromNs, toNs);
  }

  /** Marks a time in which it delayed the member. */
  void held(long fromNs, long toNs) {
    held.add(fromNs, toNs);
  }

  void event(long tookNs) {
    events++;
    longestNs = Math.max(longestNs, tookNs);
  }

  /** A write that was forwarded to a lost leader waits for its timeout, long after the election. */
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

  LogCause cause(String member) {
    return new LogCause(
        kind,
        member,
        Duration.ofNanos(held.totalNs()),
        events,
        Duration.ofNanos(longestNs),
        waitingRequests,
        lateHeartbeats);
  }
}
