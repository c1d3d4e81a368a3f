package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.scaleout.Advice.Effort;

/**
 * Lists the changes that can help a cluster with slow members: better disks or places for them,
 * another leader, and each smaller odd size until none of them is left.
 *
 * @param plan describes no members, but may have the leader's CPUs and link
 */
record Candidates(MembershipPlan plan, Departures departures, SlowMembers slow) {
  /** A change, and the cluster that it leads to. */
  record Candidate(String action, Effort effort, Outcome outcome) {}

  List<Candidate> all() {
    List<Candidate> all = new ArrayList<>(List.of(improve()));
    if (slow.includes(current().leader())) {
      fastLeader().map(this::moveLeader).ifPresent(all::add);
    }
    for (int size = largestOddSize(current().voters() - 1);
        size >= Recommendation.MIN_MEMBERS;
        size -= 2) {
      Outcome smaller = outcome(plan.to(size));
      all.add(new Candidate(RowWords.capitalized(removal(smaller)), Effort.MEMBERSHIP, smaller));
      if (slow.among(smaller.of(current())).isEmpty()) {
        break;
      }
    }
    // without its slowest member, a cluster of even size may have none left to improve
    all.removeIf(one -> one.effort() == Effort.HARDWARE && one.outcome().improved().isEmpty());
    return all;
  }

  private Quorum current() {
    return departures.typical();
  }

  private static int largestOddSize(int atMost) {
    return atMost % 2 == 1 ? atMost : atMost - 1;
  }

  private Outcome outcome(MembershipPlan change) {
    return new Outcome(change, change.sizes().get(0), Outcome.Like.TYPICAL, List.of(), departures);
  }

  /** A cluster of even size also loses its slowest member, which costs no fault tolerance. */
  private Candidate improve() {
    int voters = current().voters();
    Outcome sized =
        outcome(plan.to(voters < Recommendation.MIN_MEMBERS ? voters : largestOddSize(voters)));
    SlowMembers remaining = slow.among(sized.of(current()));
    String step = Remedies.improvement(remaining, MemberNames::of);
    return new Candidate(
        RowWords.capitalized(sized.members() < voters ? removal(sized) + ", and " + step : step),
        Effort.HARDWARE,
        sized.improving(remaining));
  }

  private Optional<String> fastLeader() {
    return current().followers().stream()
        .filter(one -> !slow.includes(one))
        .min(Comparator.comparingDouble(one -> current().ledBy(one).commitMs()))
        .map(MemberTiming::name);
  }

  private Candidate moveLeader(String name) {
    return new Candidate(
        "Move the leadership to " + name,
        Effort.MEMBERSHIP,
        outcome(plan.to(current().voters()).ledBy(name)));
  }

  private String removal(Outcome smaller) {
    return "remove " + MemberNames.of(smaller.surplus(current()));
  }
}
