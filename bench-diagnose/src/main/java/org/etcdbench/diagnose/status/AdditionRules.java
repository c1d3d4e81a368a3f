package org.etcdbench.diagnose.status;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.MembershipChange;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.fault.UnstartedMember;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Quorum;
import org.etcdbench.diagnose.rules.Ranking;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.status.Observation.Change;
import org.etcdbench.diagnose.status.Observation.Failure;
import org.etcdbench.diagnose.status.Observation.HealthPass;
import org.etcdbench.diagnose.status.Observation.Status;
import org.etcdbench.diagnose.status.Observation.Timeout;
import org.etcdbench.diagnose.status.Timeline.Seen;

/** Reports the members that were added but have not been seen running. Needs the counted quorum. */
record AdditionRules(
    Timeline timeline, List<MemberCondition> members, Membership membership, Conclusions found) {
  void check() {
    for (MemberCondition member : members) {
      if (member.answers().findAny().isPresent()) {
        continue;
      }
      Optional<MemberEntry> entry = membership.entry(member.member());
      List<Seen<Change>> changes = member.member().all(Change.class);
      if (membership.isUnstarted(member.member())) {
        unstarted(entry.orElseThrow());
      } else if (entry.isEmpty()
          && changes.stream().allMatch(one -> one.what().kind() == MembershipChange.ADDED)) {
        changes.stream().findFirst().ifPresent(this::unconfirmed);
      }
    }
  }

  private void unstarted(MemberEntry entry) {
    String sentence = "Member " + entry.id() + " was added but has never started.";
    if (entry.learner()) {
      found.add(problem(UnstartedMember.LEARNER, entry.id(), sentence));
    } else if (found.quorum().filter(AdditionRules::lacksOneVoter).isPresent()
        && has(Fault.QUORUM_LOST)) {
      found.add(problem(UnstartedMember.QUORUM_LOST, entry.id(), sentence).as(Severity.CRITICAL));
    } else {
      found.add(problem(UnstartedMember.VOTER, entry.id(), sentence));
    }
  }

  /** With two voters, the running one counts as down too if it fails its health check. */
  private static boolean lacksOneVoter(Quorum quorum) {
    return quorum.voters() == 2 || 2 * quorum.down() == quorum.voters();
  }

  private boolean has(Fault fault) {
    return found.problems().stream().anyMatch(one -> one.fault() == fault);
  }

  private void unconfirmed(Seen<Change> addition) {
    String id = addition.what().id();
    List<Observation> later =
        timeline.all(Observation.class).stream()
            .filter(one -> addition.when().isBefore(one.when()))
            .map(Seen::what)
            .toList();
    if (addition.what().learner()
        || later.stream().anyMatch(AdditionRules::provesQuorum)
        || later.stream().noneMatch(AdditionRules::isFailure)) {
      found.missing(
          "whether the new member " + id + " has started",
          "Add the output of: etcdctl member list");
      return;
    }
    String sentence =
        "Member "
            + id
            + " was added. Later requests failed, and no output shows that it started or that the cluster has a leader.";
    found.add(
        problem(UnstartedMember.TIMEOUTS, id, sentence)
            .as(has(Fault.NO_LEADER) ? Severity.CRITICAL : Severity.WARNING));
  }

  private static boolean provesQuorum(Observation row) {
    return row instanceof HealthPass
        || row instanceof Change
        || (row instanceof Status status && status.state().provesLeader());
  }

  private static boolean isFailure(Observation row) {
    return row instanceof Timeout
        || row instanceof Failure
        || (row instanceof Status status && status.state().lacksLeader());
  }

  private static Problem problem(UnstartedMember kind, String id, String sentence) {
    boolean explainsFailures =
        kind == UnstartedMember.QUORUM_LOST || kind == UnstartedMember.TIMEOUTS;
    return Problem.of(Fault.MEMBERSHIP, Source.STATUS.on(id, Signal.UP, 0, sentence))
        .titled(kind.title())
        .advising(kind.advice())
        .rankedAs(explainsFailures ? Ranking.FAILED_ADDITION : Ranking.UNSTARTED_MEMBER);
  }
}
