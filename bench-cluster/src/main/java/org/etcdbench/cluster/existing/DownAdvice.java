package org.etcdbench.cluster.existing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.ListedMember;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.util.Words;

/**
 * Says what can be done with a cluster in which members are down.
 *
 * @param listed the member list
 * @param statuses of the user's endpoints, at least one of which has responded
 * @param secured whether commands need TLS or authentication options
 */
record DownAdvice(List<ListedMember> listed, List<MemberStatus> statuses, boolean secured) {
  /** A member without a leader has this among the errors of its status. */
  static final String NO_LEADER = "etcdserver: no leader";

  /** Returns lines of advice on the members with these IDs; empty if none is listed. */
  List<String> about(List<String> ids) {
    List<ListedMember> down =
        listed.stream()
            .filter(member -> ids.contains(member.id()))
            .sorted(Comparator.comparing(ListedMember::label))
            .toList();
    if (down.isEmpty()) {
      return List.of();
    }
    String names = Words.list(down.stream().map(ListedMember::label).toList());
    List<String> lines = new ArrayList<>();
    lines.add(
        "A cluster with a member down is not measured, even with "
            + Allowance.UNREACHABLE.option()
            + ".");
    lines.add("Start or reconnect " + names + ". To examine the cluster without load:");
    lines.add("  " + diagnosis(statuses));
    Optional<String> voter = endpointForRemoval(down);
    if (voter.isPresent()) {
      lines.add(
          "If "
              + (down.size() == 1 ? names : "a member")
              + " is permanently lost, back up and remove it; then measure the others:");
      String etcdctl = "  etcdctl --endpoints=" + voter.get();
      lines.add(etcdctl + " snapshot save backup.db");
      for (ListedMember member : down) {
        String which = down.size() == 1 ? "" : "  # " + member.label();
        lines.add(etcdctl + " member remove " + member.id() + which);
      }
    }
    if (secured) {
      lines.add("Add your TLS and authentication options to each command.");
    }
    return lines;
  }

  /** The command that examines the whole cluster through the first responding endpoint. */
  static String diagnosis(List<MemberStatus> statuses) {
    return "etcd-bench diagnose --cluster-members --endpoints="
        + statuses.stream().filter(MemberStatus::answered).findFirst().orElseThrow().endpoint();
  }

  /** Removing a member needs a quorum, and a learner serves neither that nor a snapshot. */
  private Optional<String> endpointForRemoval(List<ListedMember> down) {
    return statuses.stream()
        .filter(status -> 2 * voters(down) < voters(listed))
        .filter(status -> status.answered() && !status.learner())
        .filter(status -> !status.errors().contains(NO_LEADER))
        .map(MemberStatus::endpoint)
        .findFirst();
  }

  private static long voters(List<ListedMember> members) {
    return members.stream().filter(member -> !member.learner()).count();
  }
}
