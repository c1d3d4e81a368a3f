package org.etcdbench.core.load;

/** Why an iteration ended before it had measured all that was asked for. */
public record StopReason(Kind kind, String message) {

  /** That of the user. */
  public static StopReason interrupted() {
    return new StopReason(Kind.INTERRUPTED, "the run was interrupted");
  }

  /** What sort of reason that is. */
  public enum Kind {
    /** What it was to show is known; what was due and not sent is dropped. */
    DECIDED,
    /** The cluster is not what it was. */
    CLUSTER,
    /** What is due falls behind for good. */
    OVERLOADED,
    /** It took longer than the profile allows. */
    LIMIT,
    /** One of several workers is gone. */
    WORKER_LOST,
    /** The user wants it to end. */
    INTERRUPTED
  }
}
