package org.etcdbench.diagnose.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.Evidence;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;

/** Names the learners, and reports those that are ready to be promoted. */
record LearnerRules(List<MemberCondition> members, Conclusions found) {
  /**
   * etcd promotes a learner only if it has this share of the leader's index ({@code
   * isLearnerReady}).
   */
  private static final double READY_SHARE = 0.9;

  /**
   * Adds a note, because a learner is a normal step of a scale-out.
   *
   * @param complete whether the cluster is known to have no other voters
   */
  void check(long voters, boolean complete) {
    List<Evidence> evidence = new ArrayList<>();
    List<String> commands = new ArrayList<>();
    for (MemberCondition member : members) {
      if (!Membership.isLearner(member.member())) {
        continue;
      }
      Optional<String> listedName = member.member().listedName();
      String name = listedName.orElse(member.name());
      Optional<MemberState> ready = stateWithLeader(member).filter(this::hasCaughtUp);
      if (ready.isPresent()) {
        String command = "etcdctl member promote " + ready.get().id();
        // the advice of a note is not printed, and that of a worse problem replaces it
        String sentence = "The learner %s has caught up, but awaits %s.".formatted(name, command);
        evidence.add(Source.STATUS.on(member.name(), Signal.LEARNERS, 1, sentence));
        commands.add(command);
      } else if (listedName.isPresent() || !member.statuses().isEmpty()) {
        found.fact(name + " is a learner, which does not vote.");
      }
    }
    if (!evidence.isEmpty()) {
      evidence.add(consequences(voters, complete));
      found.add(
          Problem.of(Fault.MEMBERSHIP, evidence)
              .as(Severity.NOTE)
              .titled("a learner is ready to be promoted")
              .advising(
                  "A learner does not vote until it is promoted: " + String.join("; ", commands)));
    }
  }

  private static Optional<MemberState> stateWithLeader(MemberCondition member) {
    return member
        .currentStatus()
        .filter(any -> member.failures().isEmpty())
        .map(one -> one.what().state())
        .filter(MemberState::provesLeader);
  }

  /** A voter's status that is far behind the learner's, or of another term, proves nothing. */
  private boolean hasCaughtUp(MemberState learner) {
    return members.stream()
        .flatMap(one -> stateWithLeader(one).stream())
        .filter(state -> !state.learner())
        .max(MemberState.BY_PROGRESS)
        .filter(
            voter ->
                voter.raftTerm() == learner.raftTerm()
                    && learner.reachedIndex() >= READY_SHARE * voter.raftIndex()
                    && Math.abs(voter.raftIndex() - learner.reachedIndex())
                        <= MemberState.MAX_UNAPPLIED)
        .isPresent();
  }

  private static Evidence consequences(long voters, boolean complete) {
    long tolerated = (voters - 1) / 2;
    String sentence =
        "By default, etcd allows only one learner at a time. With %s, the cluster tolerates %s."
            .formatted(
                complete
                    ? Units.count(voters, "voter")
                    : "only the " + Units.count(voters, "voter") + " seen here",
                tolerated == 0 ? "no failure" : Units.count(tolerated, "failure"));
    return Source.STATUS.onCluster(Signal.VOTERS, (double) voters, sentence);
  }
}
