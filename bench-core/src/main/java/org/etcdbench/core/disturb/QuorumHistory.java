package org.etcdbench.core.disturb;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.etcdbench.core.result.MemberStatus;

/** Records which members formed a quorum, from their status. Not thread-safe. */
final class QuorumHistory {
  /** A paused member's poll fails only after seconds, so an older status does not count. */
  private static final long CURRENT_NS = Duration.ofMillis(500).toNanos();

  /**
   * {@code ErrNoLeader}, which {@code Status} in etcd's {@code v3rpc/maintenance.go} adds to its
   * errors.
   */
  private static final String NO_LEADER = "etcdserver: no leader";

  private record Polled(MemberStatus status, long atNs) {}

  private final Map<String, Polled> latest = new HashMap<>();
  private final NavigableMap<Long, Set<String>> quorums = new TreeMap<>();

  /**
   * Records a poll, which may have failed.
   *
   * @param voters the number of voting members, whether or not they respond
   * @param atNs since the start of the load
   */
  void note(MemberStatus status, int voters, long atNs) {
    latest.put(status.name(), new Polled(status, atNs));
    List<MemberStatus> following =
        latest.values().stream()
            .filter(one -> atNs - one.atNs() <= CURRENT_NS)
            .map(Polled::status)
            .filter(one -> one.answered() && !one.learner() && !one.errors().contains(NO_LEADER))
            .toList();
    Set<String> quorum =
        following.stream()
            .filter(MemberStatus::leader)
            .map(leader -> inTerm(following, leader.raftTerm()))
            .filter(members -> 2 * members.size() > voters)
            .findFirst()
            .orElse(Set.of());
    if (quorums.isEmpty() || !quorum.equals(quorums.lastEntry().getValue())) {
      quorums.put(atNs, quorum);
    }
  }

  private static Set<String> inTerm(List<MemberStatus> members, long term) {
    return members.stream()
        .filter(one -> one.raftTerm() == term)
        .map(MemberStatus::name)
        .collect(Collectors.toSet());
  }

  /** The leader and its followers from each time on; none while they were not a majority. */
  NavigableMap<Long, Set<String>> quorums() {
    return new TreeMap<>(quorums);
  }
}
