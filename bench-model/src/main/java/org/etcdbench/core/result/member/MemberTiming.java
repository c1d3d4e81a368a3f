package org.etcdbench.core.result.member;

/**
 * A voting member's contribution to write latency.
 *
 * @param syncMs mean duration of its WAL syncs
 * @param roundTripMs between it and the leader; 0 for the leader
 * @param backendCommitMs mean duration of its database commits, during which it applies nothing
 */
public record MemberTiming(String name, double syncMs, double roundTripMs, double backendCommitMs) {
  /** bbolt syncs twice in each commit: the pages, and then the meta page. */
  private static final int SYNCS_PER_COMMIT = 2;

  /** Returns the time until the leader receives an idle member's acknowledgement. */
  public double acknowledgementMs() {
    return syncMs + roundTripMs;
  }

  /** Returns a copy with a different sync time and a matching backend commit time. */
  public MemberTiming withSync(double otherMs) {
    return new MemberTiming(
        name,
        otherMs,
        roundTripMs,
        Math.max(0, backendCommitMs + SYNCS_PER_COMMIT * (otherMs - syncMs)));
  }

  /** Returns a copy with a different round trip time. */
  public MemberTiming withRoundTrip(double otherMs) {
    return new MemberTiming(name, syncMs, otherMs, backendCommitMs);
  }

  /** Returns a copy with a different name. */
  public MemberTiming named(String other) {
    return new MemberTiming(other, syncMs, roundTripMs, backendCommitMs);
  }
}
