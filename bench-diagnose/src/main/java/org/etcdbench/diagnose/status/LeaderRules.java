package org.etcdbench.diagnose.status;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.etcdbench.diagnose.fault.DefaultIds;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.status.Observation.Status;
import org.etcdbench.diagnose.status.Timeline.Seen;

/** Judges who leads the cluster, and tells an election from members that lead separate clusters. */
final class LeaderRules {
  private static final String DECIDE =
      "Keep all data. Ask each member at the same time, and compare cluster_id, leader and raftTerm: etcdctl endpoint status --endpoints URLS -w json";

  private final List<MemberCondition> members;
  private final Conclusions found;

  /** A status in which a member reports being the leader. */
  private record Claim(Member member, Seen<Status> status) {
    MemberState state() {
      return status.what().state();
    }

    String words() {
      return member.name() + " (term " + state().raftTerm() + ")";
    }
  }

  LeaderRules(List<MemberCondition> members, Conclusions found) {
    this.members = members;
    this.found = found;
  }

  void check(boolean hasAllStatuses) {
    List<Claim> claims =
        members.stream()
            .flatMap(
                one -> one.currentStatus().stream().map(status -> new Claim(one.member(), status)))
            .filter(claim -> claim.state().leader())
            .sorted(Comparator.comparing(Claim::state, MemberState.BY_PROGRESS))
            .toList();
    if (claims.isEmpty()) {
      withoutLeader(hasAllStatuses);
    }
    boolean rivals = false;
    for (int i = 0; i + 1 < claims.size(); i++) {
      rivals |= compare(claims.get(i), claims.get(claims.size() - 1));
    }
    if (!rivals) {
      changes();
    }
  }

  private void withoutLeader(boolean hasAllStatuses) {
    List<Seen<Status>> current =
        members.stream().flatMap(one -> one.currentStatus().stream()).toList();
    boolean atOnce = current.stream().map(one -> one.when().number()).distinct().count() == 1;
    if (hasAllStatuses && atOnce) {
      found.add(
          Problem.of(
              Fault.NO_LEADER,
              Source.STATUS.onCluster(Signal.LEADERS, 0, "No member reports being the leader.")));
    } else if (!current.isEmpty() && members.stream().noneMatch(MemberCondition::isLeaderless)) {
      found.missing(
          "the leader, which is none of these members",
          "Get the status of all members with etcdctl endpoint status --cluster.");
    }
  }

  /** Returns whether the two may lead at the same time. The first has no higher term. */
  private boolean compare(Claim older, Claim newer) {
    Timeline.Moment first = older.status().when();
    Timeline.Moment second = newer.status().when();
    // raft elects one leader in each term, and it has all committed entries
    boolean impossible =
        older.state().raftTerm() == newer.state().raftTerm()
            || older.state().raftIndex() > newer.state().raftIndex() + MemberState.MAX_UNAPPLIED;
    if (first.context().restores() != second.context().restores()) {
      return false;
    }
    if (impossible || first.number() == second.number()) {
      found.add(rivalry(older, newer, " each report being the leader."));
      return true;
    }
    boolean oneCluster =
        older.member().clusterId().filter(id -> !DefaultIds.include(id)).isPresent()
            && newer.member().clusterId().isPresent();
    if (oneCluster || sawBoth(older, newer)) {
      return false;
    }
    found.add(
        rivalry(
                older,
                newer,
                " each report being the leader, in separate outputs. Either an election took place in between, or they are separate clusters.")
            .as(Severity.WARNING));
    return true;
  }

  /** A member that was in both terms shows that one followed the other. */
  private boolean sawBoth(Claim older, Claim newer) {
    return members.stream()
        .map(
            one ->
                one.member().all(Status.class).stream()
                    .map(status -> status.what().state().raftTerm())
                    .collect(Collectors.toSet()))
        .anyMatch(
            terms ->
                terms.contains(older.state().raftTerm())
                    && terms.contains(newer.state().raftTerm()));
  }

  private static Problem rivalry(Claim older, Claim newer, String rest) {
    return Problem.of(
            Fault.CLUSTER_MISMATCH,
            Source.STATUS.onCluster(
                Signal.LEADERS, 2, older.words() + " and " + newer.words() + rest))
        .titled("several members report being the leader")
        .advising(DECIDE);
  }

  /** Reports the elections over all statuses, also the replaced ones. */
  private void changes() {
    NavigableMap<Long, Claim> byTerm = new TreeMap<>();
    for (MemberCondition one : members) {
      one.member().all(Status.class).stream()
          .filter(status -> status.what().state().leader())
          .forEach(
              status ->
                  byTerm.put(status.what().state().raftTerm(), new Claim(one.member(), status)));
    }
    if (byTerm.size() < 2) {
      return;
    }
    Claim last = byTerm.lastEntry().getValue();
    Claim previous = byTerm.lowerEntry(byTerm.lastKey()).getValue();
    String change =
        last.member().equals(previous.member())
            ? "%s was the leader in term %s, and was elected again in term %s."
                .formatted(
                    last.member().name(), previous.state().raftTerm(), last.state().raftTerm())
            : "The leadership moved from %s to %s.".formatted(previous.words(), last.words());
    String sentence =
        byTerm.size() == 2
            ? change
            : change + " That was the last of at least " + (byTerm.size() - 1) + " elections.";
    found.add(
        Problem.of(
                Fault.ELECTIONS,
                Source.STATUS.onCluster(Signal.LEADER_CHANGES, byTerm.size() - 1.0, sentence))
            .as(Severity.NOTE));
  }
}
