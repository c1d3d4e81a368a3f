package org.etcdbench.core.observe;

/**
 * A problem that requires the load to stop.
 *
 * @param sentence describes the problem, the member and the time
 */
public record Trouble(Kind kind, String sentence) {

  /** The category of a problem. */
  public enum Kind {
    /** A member exited or stopped responding. */
    MEMBER_LOST,
    /** A database has reached its quota; writes are refused. */
    NO_SPACE,
    /** An alarm other than NOSPACE was raised. */
    ALARM,
    /** A database will soon reach its quota. */
    QUOTA_NEAR,
    /** The leader changed, which blocked writes during the election. */
    LEADER_CHANGED,
    /** The latency for other clients exceeded its limit. */
    PROBE_LATENCY,
    /** The load generator's own heap is full. */
    OUT_OF_MEMORY
  }
}
