package org.etcdbench.cluster;

import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one call to one member.
 *
 * @param <T> the response type
 */
public sealed interface Answer<T> {

  /** The duration of the call in nanoseconds. */
  long tookNs();

  /** The failure reason; empty on success. */
  String reason();

  /** Whether the call failed because the user lacks permission. */
  default boolean forbidden() {
    return false;
  }

  /** Whether the call failed because learners do not support it. */
  default boolean ofLearner() {
    return reason().contains("rpc not supported for learner");
  }

  /** Whether the call failed because the requested revision has been compacted. */
  default boolean ofCompacted() {
    return ofCompacted(reason());
  }

  /** Whether the reason is etcd's error for a compacted revision. */
  static boolean ofCompacted(String reason) {
    return reason.contains("required revision has been compacted");
  }

  /**
   * A successful response.
   *
   * @param from the responding member; null if etcd omits it, as for defragmentation
   */
  record Given<T>(T value, @Nullable Responder from, long tookNs) implements Answer<T> {
    @Override
    public String reason() {
      return "";
    }
  }

  /** A failed call: an error, no response, or a response from the wrong member. */
  record Refused<T>(String reason, Status.Code code, long tookNs) implements Answer<T> {
    @Override
    public boolean forbidden() {
      return code == Status.Code.PERMISSION_DENIED;
    }

    /** Whether a login may help. etcd's "user name is empty" is an invalid argument. */
    boolean wantsUser() {
      return forbidden() || code == Status.Code.INVALID_ARGUMENT;
    }

    /** Whether the wrong member responded. */
    boolean elsewhere() {
      return code == Status.Code.NOT_FOUND;
    }

    /** Whether the member was unavailable or timed out. */
    boolean silent() {
      return late() || code == Status.Code.UNAVAILABLE;
    }

    /** Whether the deadline passed. The member may still be processing the call. */
    public boolean late() {
      return code == Status.Code.DEADLINE_EXCEEDED;
    }
  }
}
