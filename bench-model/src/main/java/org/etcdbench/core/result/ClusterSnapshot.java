package org.etcdbench.core.result;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.DataHashes;
import org.etcdbench.core.result.member.MemberEntry;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster before or after a load. Unknown values are absent, never 0.
 *
 * @param takenAt null in results older than schema 3
 * @param members status of the members with a configured endpoint
 * @param others status of the remaining members, queried at their advertised client URLs, which may
 *     be unreachable even if the members are healthy
 * @param memberList the membership reported by the cluster; null if unknown
 * @param alarms the active alarms; null if unknown
 * @param hashes the members' data hashes; null if not queried
 * @param notHashed why hashing was skipped; empty if it was done or not requested
 */
public record ClusterSnapshot(
    @Nullable Instant takenAt,
    List<MemberStatus> members,
    List<MemberStatus> others,
    @Nullable List<MemberEntry> memberList,
    @Nullable List<ActiveAlarm> alarms,
    @Nullable DataHashes hashes,
    String notHashed) {

  /** An empty snapshot. */
  public static final ClusterSnapshot NONE = of(List.of());

  public ClusterSnapshot {
    members = List.copyOf(members);
    others = List.copyOf(others);
    memberList = memberList == null ? null : List.copyOf(memberList);
    alarms = alarms == null ? null : List.copyOf(alarms);
    Objects.requireNonNull(notHashed, "notHashed is null");
  }

  /** Creates a snapshot from member statuses only. */
  public static ClusterSnapshot of(List<MemberStatus> members) {
    return new ClusterSnapshot(null, members, List.of(), null, null, null, "");
  }

  /** Returns the membership reported by the cluster, if known. */
  public Optional<List<MemberEntry>> listed() {
    return Optional.ofNullable(memberList);
  }

  /** Returns the active alarms, or an empty list if unknown. */
  public List<ActiveAlarm> raised() {
    return alarms == null ? List.of() : alarms;
  }

  /** Returns the members' data hashes, if they were queried. */
  public Optional<DataHashes> data() {
    return Optional.ofNullable(hashes);
  }

  /** Returns all members that responded, including those without a configured endpoint. */
  public List<MemberStatus> answered() {
    return Stream.concat(members.stream(), others.stream()).filter(MemberStatus::answered).toList();
  }

  /** Returns the IDs of learners, according to their status or the member list. */
  public Set<String> learnerIds() {
    return Stream.concat(
            answered().stream().filter(MemberStatus::learner).map(MemberStatus::id),
            listed().stream()
                .flatMap(List::stream)
                .filter(MemberEntry::learner)
                .map(MemberEntry::id))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the highest revision reported by any member. */
  public OptionalLong revision() {
    return answered().stream()
        .flatMap(member -> Optional.ofNullable(member.revision()).stream())
        .mapToLong(Long::longValue)
        .max();
  }
}
