package org.etcdbench.core.result.member;

/**
 * What a voting member adds to a write.
 *
 * @param syncMs mean duration of its WAL syncs
 * @param roundTripMs between it and the leader; 0 for the leader
 * @param backendCommitMs mean duration of its database commits, during which it applies nothing
 */
public record MemberTiming(String name, double syncMs, double roundTripMs, double backendCommitMs) {
  /** bbolt syncs twice in each commit: the pages, and then the meta page. */
  private static final int SYNCS_PER_COMMIT = 2;

  /** When the leader has its acknowledgement, if it was idle. */
  public double acknowledgementMs() {
    return syncMs + roundTripMs;
  }

  /** The same member with another disk. */
  public MemberTiming withSync(double otherMs) {
    return new MemberTiming(
        name,
        otherMs,
        roundTripMs,
        Math.max(0, backendCommitMs + SYNCS_PER_COMMIT * (otherMs - syncMs)));
  }

  /** The same member at another distance. */
  public MemberTiming withRoundTrip(double otherMs) {
    return new MemberTiming(name, syncMs, otherMs, backendCommitMs);
  }

  /** Another member like it. */
  public MemberTiming named(String other) {
    return new MemberTiming(other, syncMs, roundTripMs, backendCommitMs);
  }
}
