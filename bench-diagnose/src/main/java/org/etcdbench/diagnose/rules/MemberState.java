package org.etcdbench.diagnose.rules;

import java.util.Comparator;
import java.util.Objects;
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
    long raftTerm,
    long raftIndex,
    @Nullable Long appliedIndex,
    @Nullable Long revision,
    long dbBytes,
    @Nullable Long inUseBytes,
    @Nullable Long quotaBytes,
    String errors) {
  /** A fifth of the backlog at which etcd refuses writes. */
  public static final long MAX_UNAPPLIED = 1000;

  /** The error of a member that has no leader. */
  public static final String NO_LEADER = "no leader";

  /** Orders the statuses of one member, whose term and indexes only grow. */
  public static final Comparator<MemberState> BY_PROGRESS =
      Comparator.comparingLong(MemberState::raftTerm)
          .thenComparingLong(MemberState::raftIndex)
          .thenComparingLong(MemberState::reachedIndex);

  /** Converts the status of a member that responded. etcd 3.3 reports zeros for newer fields. */
  public static MemberState of(MemberStatus status) {
    return new MemberState(
        status.name(),
        status.id(),
        status.version(),
        status.leader(),
        status.learner(),
        status.raftTerm(),
        status.raftIndex(),
        ifSet(status.raftAppliedIndex()),
        status.revision(),
        status.dbSizeBytes(),
        ifSet(status.dbSizeInUseBytes()),
        status.quotaBytes(),
        String.join(", ", status.errors()));
  }

  /** The applied index, or the commit index if there is none. */
  public long reachedIndex() {
    return Objects.requireNonNullElse(appliedIndex, raftIndex);
  }

  public boolean lacksLeader() {
    return errors.contains(NO_LEADER);
  }

  /**
   * Whether the member has a leader. etcd 3.3 reports no errors, so its followers prove nothing.
   */
  public boolean provesLeader() {
    return leader || (appliedIndex != null && !lacksLeader());
  }

  /** Protobuf does not distinguish zero from an absent field. */
  public static @Nullable Long ifSet(long value) {
    return value > 0 ? Long.valueOf(value) : null;
  }
}
