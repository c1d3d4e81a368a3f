package org.etcdbench.core.load;

/** The reason why an iteration ended early. */
public record StopReason(Kind kind, String message) {

  /** The reason for a stop requested by the user. */
  public static StopReason interrupted() {
    return new StopReason(Kind.INTERRUPTED, "the run was interrupted");
  }

  /** The category of a stop reason. */
  public enum Kind {
    /** The outcome is already known. Unsent requests are dropped. */
    DECIDED,
    /** The cluster's state changed, for example because a member was lost. */
    CLUSTER,
    /** The load fell too far behind its schedule. */
    OVERLOADED,
    /** The iteration exceeded the profile's time limit. */
    LIMIT,
    /** The connection to another worker was lost. */
    WORKER_LOST,
    /** The user interrupted the run. */
    INTERRUPTED
  }
}
