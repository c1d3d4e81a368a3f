package org.etcdbench.core.result.member;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of defragmenting one member.
 *
 * @param endpoint the member's client URL
 * @param leader whether the member was the leader at the time; null if skipped
 * @param sizeBeforeBytes database file size before; null if skipped
 * @param sizeAfterBytes database file size afterwards; null if unknown
 * @param tookNs duration of the request; null if skipped
 * @param blockedNs the longest wait of a concurrent read on this member; null if unknown
 * @param error why the member was not defragmented; empty on success
 */
public record DefragStep(
    String endpoint,
    Outcome outcome,
    @Nullable Boolean leader,
    @Nullable Long sizeBeforeBytes,
    @Nullable Long sizeAfterBytes,
    @Nullable Long tookNs,
    @Nullable Long blockedNs,
    String error) {

  /** Whether a member was defragmented. */
  public enum Outcome {
    /** The member was defragmented. */
    DONE,
    /** The request was sent, but the member did not confirm success. */
    FAILED,
    /** Skipped because of an earlier problem. */
    NOT_DONE,
    /** Skipped because etcd does not allow defragmenting a learner. */
    LEARNER
  }

  public DefragStep {
    Objects.requireNonNull(endpoint, "endpoint is null");
    if ((outcome == Outcome.DONE) != error.isEmpty()) {
      throw new IllegalArgumentException(
          "error must be empty if and only if the outcome is DONE, got: '" + error + "'");
    }
  }

  /** Creates the step for a skipped learner. */
  public static DefragStep learner(String endpoint) {
    return new DefragStep(
        endpoint,
        Outcome.LEARNER,
        null,
        null,
        null,
        null,
        null,
        "etcd does not allow defragmenting a learner");
  }

  /** Creates the step for a member that was skipped for the given reason. */
  public static DefragStep notDone(String endpoint, String reason) {
    return new DefragStep(endpoint, Outcome.NOT_DONE, null, null, null, null, null, reason);
  }
}
