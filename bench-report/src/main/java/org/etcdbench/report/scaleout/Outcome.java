package org.etcdbench.report.scaleout;

import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.report.internal.scaleout.MembershipPlan;

/**
 * One cluster that a plan can lead to.
 *
 * @param members its size
 * @param like which current member the new ones resemble, where the plan does not describe them
 * @param learners the members that are promoted before any other joins
 */
record Outcome(MembershipPlan plan, int members, Like like, List<MemberTiming> learners) {
  /** The timings that a new member is assumed to have. */
  enum Like {
    TYPICAL,
    FASTEST,
    SLOWEST;

    MemberTiming in(Quorum current) {
      if (this == TYPICAL) {
        return current.typical();
      }
      return current
          .typical()
          .withSync(extreme(current.inOrder(), MemberTiming::syncMs))
          .withRoundTrip(extreme(current.followers(), MemberTiming::roundTripMs));
    }

    private double extreme(List<MemberTiming> members, ToDoubleFunction<MemberTiming> ms) {
      DoubleSummaryStatistics all = members.stream().mapToDouble(ms).summaryStatistics();
      return this == FASTEST ? all.getMin() : all.getMax();
    }
  }

  /** The learners that become voters. */
  List<MemberTiming> promoted(Quorum current) {
    return learners.stream().limit(plan.added(current.voters(), members)).toList();
  }

  /** The members that do not exist yet. None has the name of a current one. */
  List<MemberTiming> fresh(Quorum current) {
    Quorum existing = current.plus(learners);
    List<String> taken = existing.inOrder().stream().map(MemberTiming::name).toList();
    return plan
        .joining()
        .first(plan.added(current.voters(), members) - promoted(current).size(), like.in(existing))
        .stream()
        .map(one -> taken.contains(one.name()) ? one.named(one.name() + " (new)") : one)
        .toList();
  }

  private List<MemberTiming> joining(Quorum current) {
    return Stream.concat(promoted(current).stream(), fresh(current).stream()).toList();
  }

  /** The members that leave only because the cluster shrinks. The slowest leave first. */
  List<String> surplus(Quorum current) {
    // a leader that is as fast as the others stays, which spares an election
    SlowMembers slow = SlowMembers.in(List.of(current));
    return current.inOrder().stream()
        .filter(
            one ->
                !plan.leaving().contains(one.name())
                    && !plan.leader().equals(Optional.of(one.name())))
        .sorted(
            Comparator.comparing(
                    (MemberTiming one) -> !one.equals(current.leader()) || slow.includes(one))
                .thenComparingDouble(MemberTiming::acknowledgementMs)
                .reversed())
        .limit(
            current.voters()
                - plan.leaving().size()
                + plan.added(current.voters(), members)
                - members)
        .map(MemberTiming::name)
        .sorted()
        .toList();
  }

  /** The cluster afterwards. If the leader leaves, the best remaining member succeeds it. */
  Quorum of(Quorum current) {
    Set<String> leaving = new HashSet<>(plan.leaving());
    leaving.addAll(surplus(current));
    Quorum all = current.plus(joining(current));
    Optional<String> leader =
        plan.leader()
            .or(() -> Optional.of(current.leader().name()).filter(name -> !leaving.contains(name)));
    return all.inOrder().stream()
        .filter(
            one -> leader.map(one.name()::equals).orElseGet(() -> !leaving.contains(one.name())))
        .map(one -> all.ledBy(one).without(leaving))
        .min(Comparator.comparingDouble(Quorum::commitMs))
        .orElseThrow();
  }

  /** The assumed members, for comparison with a later measurement. */
  Forecast.Members assumed(Quorum current) {
    return new Forecast.Members(
        of(current).leader().name(),
        Stream.concat(plan.leaving().stream(), surplus(current).stream()).sorted().toList(),
        joining(current).stream().map(MemberTiming::syncMs).toList());
  }

  /** Tells outcomes of the same size apart; empty if there is only one. */
  String label() {
    return switch (like) {
      case TYPICAL -> "";
      case FASTEST -> "fast";
      case SLOWEST -> "slow";
    };
  }
}
