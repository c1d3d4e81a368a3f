package org.etcdbench.diagnose.status;

import java.util.List;
import java.util.Set;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.rules.UnreadMembers;

/** Judges the member list and the members' versions, and says which members were not asked. */
record MembershipRules(List<MemberCondition> members, Membership membership, Conclusions found) {
  void check() {
    checkListed();
    long voters = voters();
    if (membership.hasList()
        && voters > 0
        && voters % 2 == 0
        && membership.versions().size() == 1) {
      even(voters);
    }
    if (membership.versions().size() > 1) {
      checkContradictingLists();
    }
    checkVersions();
    checkCoverage();
  }

  /** The voters that have a status or are listed. */
  long voters() {
    return members.stream()
        .filter(one -> !one.statuses().isEmpty() || membership.entry(one.member()).isPresent())
        .filter(one -> !Membership.isLearner(one.member()))
        .count();
  }

  private void even(long voters) {
    found.add(
        Problem.of(
            Fault.MEMBERSHIP,
            Source.STATUS.onCluster(
                Signal.VOTERS,
                (double) voters,
                voters + " voters tolerate no more failures than " + (voters - 1) + ".")));
  }

  private void checkListed() {
    List<MemberCondition> listed =
        members.stream().filter(member -> membership.entry(member.member()).isPresent()).toList();
    List<String> unread =
        listed.stream()
            .filter(this::isUnread)
            .map(member -> member.member().listedName().orElse(member.name()))
            .sorted()
            .toList();
    if (!unread.isEmpty() && hasStatus()) {
      found.unread(new UnreadMembers(unread, listed.size()));
    }
  }

  private boolean isUnread(MemberCondition member) {
    boolean answered = member.answers().findAny().isPresent();
    if (membership.isUnstarted(member.member()) && !answered) {
      // AdditionRules reports it
      return false;
    }
    boolean asked = !member.failures().isEmpty() || !member.refusals().isEmpty();
    boolean obtainable = !asked && !isLive(member) && !membership.isStale(member.member());
    return member.statuses().isEmpty() && obtainable;
  }

  /** The reason why a running member gave no status is reported where it is asked. */
  private static boolean isLive(MemberCondition member) {
    return member.answers().anyMatch(answer -> answer.context().isLive());
  }

  private boolean hasStatus() {
    return members.stream().anyMatch(one -> !one.statuses().isEmpty());
  }

  private void checkContradictingLists() {
    List<Set<Member>> lists = List.copyOf(membership.versions());
    found.unordered("the member list");
    lists.stream()
        .mapToLong(list -> list.stream().filter(one -> !Membership.isLearner(one)).count())
        .filter(voters -> voters > 0 && voters % 2 == 0)
        .sorted()
        .forEach(this::even);
  }

  private void checkVersions() {
    List<String> versions =
        members.stream()
            .flatMap(one -> one.status().stream())
            .map(one -> one.what().state().version())
            // Talos prints no version
            .filter(version -> !version.isEmpty())
            .distinct()
            .sorted()
            .toList();
    if (versions.size() > 1) {
      found.add(
          Problem.of(
              Fault.MEMBERSHIP,
              Source.STATUS.onCluster(
                  Signal.VERSIONS,
                  versions.size(),
                  "The members run etcd " + String.join(" and ", versions) + ".")));
    }
  }

  private void checkCoverage() {
    long known = members.stream().filter(one -> !one.statuses().isEmpty()).count();
    boolean allAnswered =
        members.stream().allMatch(one -> one.failures().isEmpty() && one.refusals().isEmpty());
    if (!membership.hasList() && allAnswered && known > 0 && (known == 1 || known % 2 == 0)) {
      found.missing(
          "whether the cluster has other members",
          "Add --cluster to etcdctl, or add the output of: etcdctl member list");
    }
  }
}
