package org.etcdbench.core.diagnosis.internal;

import org.etcdbench.core.result.MemberStatus;
import org.jspecify.annotations.Nullable;

/**
 * A member's status, with null for what an older {@code etcdctl} does not print.
 *
 * @param name the member's name or endpoint
 * @param errors its alarms and errors
 */
public record MemberState(
    String name,
    String id,
    String version,
    boolean leader,
    boolean learner,
    long raftIndex,
    @Nullable Long appliedIndex,
    @Nullable Long revision,
    long dbBytes,
    @Nullable Long inUseBytes,
    @Nullable Long quotaBytes,
    String errors) {

  /** Converts the status of a member that responded. etcd 3.3 reports zeros for newer fields. */
  public static MemberState of(MemberStatus status) {
    return new MemberState(
        status.name(),
        status.id(),
        status.version(),
        status.leader(),
        status.learner(),
        status.raftIndex(),
        ifSet(status.raftAppliedIndex()),
        status.revision(),
        status.dbSizeBytes(),
        ifSet(status.dbSizeInUseBytes()),
        status.quotaBytes(),
        String.join(", ", status.errors()));
  }

  /** Protobuf does not distinguish zero from an absent field. */
  public static @Nullable Long ifSet(long value) {
    return value > 0 ? Long.valueOf(value) : null;
  }
}
