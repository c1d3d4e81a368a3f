package org.etcdbench.report.scaleout;

import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.SlowMembers;

/**
 * One cluster that a plan can lead to.
 *
 * @param members its size
 * @param like which current member the new ones resemble, where the plan does not describe them
 * @param learners the members that are promoted before any other joins
 * @param improved the slow members that get disks or places like the others
 */
record Outcome(
    MembershipPlan plan,
    int members,
    Like like,
    List<MemberTiming> learners,
    Departures departures,
    SlowMembers improved) {
  Outcome(
      MembershipPlan plan,
      int members,
      Like like,
      List<MemberTiming> learners,
      Departures departures) {
    this(plan, members, like, learners, departures, SlowMembers.NONE);
  }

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

  /** The measured cluster, as it is. */
  Outcome unchanged() {
    return new Outcome(
        MembershipPlan.of(List.of(), NewMembers.EQUAL),
        departures.typical().voters(),
        Like.TYPICAL,
        List.of(),
        departures);
  }

  Outcome improving(SlowMembers slow) {
    return new Outcome(plan, members, like, learners, departures, slow);
  }

  /** This outcome, and those of the plan's other sizes. */
  List<Outcome> atAllSizes() {
    return plan.sizesFrom(departures.typical().voters()).stream()
        .map(size -> new Outcome(plan, size, like, learners, departures))
        .toList();
  }

  boolean describesNewMembers() {
    return !plan.joining().candidates().isEmpty();
  }

  /** Whether the plan replaces all of these members. */
  boolean replaces(Set<String> names) {
    return plan.replaced().containsAll(names);
  }

  /** Whether the plan makes this member the leader. */
  boolean appoints(String name) {
    return plan.leader().equals(Optional.of(name));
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
        .map(one -> OtherDisk.of(one, one.syncMs(), existing))
        .map(one -> taken.contains(one.name()) ? one.named(one.name() + " (new)") : one)
        .toList();
  }

  private List<MemberTiming> joining(Quorum current) {
    return Stream.concat(promoted(current).stream(), fresh(current).stream()).toList();
  }

  /** The members that leave only because the cluster shrinks. The slowest leave first. */
  List<String> surplus(Quorum current) {
    return departures
        .slowestFirst(current)
        .filter(name -> !plan.leaving().contains(name) && !appoints(name))
        .limit(
            current.voters()
                - plan.leaving().size()
                + plan.added(current.voters(), members)
                - members)
        .sorted()
        .toList();
  }

  /** The cluster afterwards. If the leader leaves, the best remaining member succeeds it. */
  Quorum of(Quorum current) {
    return of(current, Set.of(), plan.leader());
  }

  /** The cluster afterwards, if these members leave too. */
  Quorum without(Set<String> names, Quorum current) {
    return of(current, names, plan.leader());
  }

  /** The cluster afterwards, if this member leads it. */
  Quorum ledBy(String name, Quorum current) {
    return of(current, Set.of(), Optional.of(name));
  }

  private Quorum of(Quorum current, Set<String> alsoLeaving, Optional<String> leader) {
    Set<String> leaving = leaving(current, alsoLeaving);
    Quorum all = Remedies.improve(current, improved).plus(joining(current));
    Function<String, Optional<MemberTiming>> remaining =
        name ->
            all.inOrder().stream()
                .filter(one -> one.name().equals(name) && !leaving.contains(name))
                .findFirst();
    return all.ledBy(
            leader
                .flatMap(remaining)
                .or(() -> remaining.apply(current.leader().name()))
                .or(() -> remaining.apply(successor(alsoLeaving)))
                // with rotating hosts, this run may lack that successor
                .or(() -> remaining.apply(Departures.bestLeader(all, leaving)))
                .orElseThrow())
        .without(leaving);
  }

  private Set<String> leaving(Quorum current, Set<String> alsoLeaving) {
    return Stream.of(plan.leaving(), surplus(current), alsoLeaving)
        .flatMap(Collection::stream)
        .collect(Collectors.toSet());
  }

  /** All runs get one successor, because similar members rank differently in each run. */
  private String successor(Set<String> alsoLeaving) {
    Quorum typical = departures.typical();
    Set<String> leaving = leaving(typical, alsoLeaving);
    return leaving.contains(typical.leader().name())
        ? Departures.bestLeader(typical.plus(joining(typical)), leaving)
        : typical.leader().name();
  }

  /** The assumed members, for comparison with a later measurement. */
  Forecast.Members assumed(Quorum current) {
    return new Forecast.Members(
        of(current).leader().name(),
        Stream.concat(plan.leaving().stream(), surplus(current).stream()).sorted().toList(),
        joining(current).stream().map(MemberTiming::syncMs).toList(),
        List.copyOf(improved.names()));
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
