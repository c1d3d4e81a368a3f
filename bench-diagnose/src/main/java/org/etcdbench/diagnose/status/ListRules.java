package org.etcdbench.diagnose.status;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.MembershipChange;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Ranking;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.status.Observation.Change;
import org.etcdbench.diagnose.status.Observation.Listed;
import org.etcdbench.diagnose.status.Timeline.Moment;
import org.etcdbench.diagnose.status.Timeline.Seen;

/** Finds member lists that no sequence of changes can produce. */
record ListRules(List<MemberCondition> members, Membership membership, Conclusions found) {

  void check() {
    membership.sharedPeerUrls().asMap().forEach(this::sharedUrl);
    members.forEach(member -> checkRole(member.member()));
  }

  /** etcd refuses to add a member with a peer URL that is in use. */
  private void sharedUrl(String url, Collection<Member> holders) {
    List<String> ids = holders.stream().map(one -> one.id().orElseThrow()).toList();
    String sentence = "The members %s have the peer URL %s.".formatted(Words.list(ids), url);
    found.add(
        Problem.of(
                Fault.MEMBERSHIP,
                ids.stream()
                    .map(id -> Source.STATUS.on(id, Signal.VOTERS, ids.size(), sentence))
                    .toList())
            .rankedAs(Ranking.FAILED_ADDITION)
            .titled("the member list has a stale entry, because two members have one peer URL")
            .advising(
                "Add no member until this is corrected. Save a snapshot, and compare etcdctl member list at each endpoint. If all agree, remove the ID that etcdctl endpoint status --cluster does not show."));
  }

  /**
   * A voter never becomes a learner again. Only lists and promotions prove a role, because a
   * learner's own status denies it until the learner has applied its addition.
   */
  private void checkRole(Member member) {
    List<Seen<Observation>> asVoter =
        member.all(Observation.class).stream().filter(one -> provesVoter(one.what())).toList();
    List<Seen<Observation>> first =
        Timeline.latest(asVoter, (one, other) -> other.when().isBefore(one.when()));
    List<Seen<Observation>> last = Timeline.latest(asVoter);
    Optional<Seen<Listed>> asLearner =
        member.all(Listed.class).stream()
            .filter(one -> one.what().entry().learner())
            .filter(
                one -> first.stream().anyMatch(voter -> voter.when().isProvablyBefore(one.when())))
            .filter(one -> last.stream().noneMatch(voter -> repairs(voter.when(), one.when())))
            .findFirst();
    if (asLearner.isEmpty()) {
      return;
    }
    String id = member.id().orElseThrow();
    String sentence =
        "Member %s%s was a voter, but a later list shows it as a learner. A voter never becomes a learner again."
            .formatted(id, member.listedName().map(name -> " (" + name + ")").orElse(""));
    found.add(
        Problem.of(Fault.MEMBERSHIP, Source.STATUS.on(id, Signal.LEARNERS, 1, sentence))
            .rankedAs(Ranking.FAILED_ADDITION)
            .titled("the members disagree about their cluster")
            .advising(
                "Add or upgrade no member until this is corrected. Save a snapshot, and compare etcdctl member list at each endpoint. Some releases do not store a promotion; see etcd#19557 and etcd#20793."));
  }

  private static boolean provesVoter(Observation row) {
    return (row instanceof Listed listed && listed.showsRole() && !listed.entry().learner())
        || (row instanceof Change change && change.kind() == MembershipChange.PROMOTED);
  }

  /** Without an action in between, another member may just have answered. */
  private static boolean repairs(Moment asVoter, Moment asLearner) {
    return asLearner.isBefore(asVoter)
        && (asVoter.context().transcript() != asLearner.context().transcript()
            || asVoter.context().actions() > asLearner.context().actions());
  }
}
