package org.etcdbench.core.result;

import static org.etcdbench.core.util.Units.PERCENT;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The difference between the cluster snapshots before and after a run.
 *
 * @param revisions revisions created by all clients; null if unknown
 * @param members the members that responded in both snapshots
 * @param sizesDiverge whether database file sizes differ by more than {@value #TOLERANCE_PCT}%
 * @param inUseDiverges whether in-use sizes differ that much; if only file sizes do, the cause is
 *     fragmentation
 */
public record ClusterChange(
    @Nullable Long revisions,
    List<MemberChange> members,
    boolean sizesDiverge,
    boolean inUseDiverges) {

  /** Smaller size differences are normal, because members write pages at different times. */
  public static final int TOLERANCE_PCT = 10;

  /** Smaller size differences are ignored, whatever their percentage. */
  private static final long TOLERANCE_BYTES = 4L << 20;

  public ClusterChange {
    members = List.copyOf(members);
  }

  /**
   * The change in one member during a run.
   *
   * @param dbSizeBytes growth of the database file
   * @param dbSizeInUseBytes growth of the in-use size
   * @param revisions revisions created; null if unknown
   * @param raftIndex number of entries committed
   * @param raftAppliedIndex number of entries applied
   * @param lag entries committed by any member but not applied by this one after the run
   * @param freeBytes space that defragmentation would reclaim after the run
   */
  public record MemberChange(
      String name,
      long dbSizeBytes,
      long dbSizeInUseBytes,
      @Nullable Long revisions,
      long raftIndex,
      long raftAppliedIndex,
      long lag,
      long freeBytes) {}

  /** The difference between two snapshots; empty if no member answered in both. */
  public static Optional<ClusterChange> between(ClusterSnapshot before, ClusterSnapshot after) {
    List<MemberStatus> answered = after.answered();
    long committed = answered.stream().mapToLong(MemberStatus::raftIndex).max().orElse(0);
    List<MemberChange> members =
        answered.stream()
            .flatMap(now -> same(now, before).map(then -> change(then, now, committed)).stream())
            .toList();
    if (members.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new ClusterChange(
            difference(before.revision(), after.revision()),
            members,
            diverge(answered.stream().mapToLong(MemberStatus::dbSizeBytes).toArray()),
            diverge(answered.stream().mapToLong(MemberStatus::dbSizeInUseBytes).toArray())));
  }

  private static Optional<MemberStatus> same(MemberStatus member, ClusterSnapshot snapshot) {
    return snapshot.answered().stream().filter(m -> m.id().equals(member.id())).findFirst();
  }

  private static MemberChange change(MemberStatus then, MemberStatus now, long committed) {
    return new MemberChange(
        now.name(),
        now.dbSizeBytes() - then.dbSizeBytes(),
        now.dbSizeInUseBytes() - then.dbSizeInUseBytes(),
        difference(optional(then.revision()), optional(now.revision())),
        now.raftIndex() - then.raftIndex(),
        now.raftAppliedIndex() - then.raftAppliedIndex(),
        Math.max(0, committed - now.raftAppliedIndex()),
        now.freeBytes());
  }

  private static OptionalLong optional(@Nullable Long value) {
    return value == null ? OptionalLong.empty() : OptionalLong.of(value);
  }

  private static @Nullable Long difference(OptionalLong then, OptionalLong now) {
    return then.isPresent() && now.isPresent() ? now.getAsLong() - then.getAsLong() : null;
  }

  private static boolean diverge(long[] sizes) {
    long least = Long.MAX_VALUE;
    long most = 0;
    for (long size : sizes) {
      least = Math.min(least, size);
      most = Math.max(most, size);
    }
    long apart = most - least;
    return apart > TOLERANCE_BYTES && PERCENT * apart > TOLERANCE_PCT * (double) most;
  }
}
