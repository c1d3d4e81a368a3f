package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;

/**
 * Finds steps that would shorten writes much: equal members, fewer members, or another leader.
 *
 * @param outcome the cluster to improve
 * @param planned what the user asked about, which is not offered again
 */
record Remedies(WriteLatency latency, Outcome outcome, List<Outcome> planned) {
  /** A step must save this share of the latency in every run, and at least the margin. */
  private static final double MIN_SAVING = 0.25;

  private static final double MARGIN_MS = 1;
  private static final double SAME_SHARE = 0.1;

  /** A step, with the cluster that it leads to from a measured one. */
  private record Step(String text, UnaryOperator<Quorum> cluster) {}

  /** A sentence with the best step of each kind; empty if none helps. */
  Optional<String> sentence() {
    Quorum typical = outcome.of(current());
    SlowMembers slow = SlowMembers.in(List.of(typical));
    List<String> clauses =
        Stream.of(
                // a slow member that is left out would still delay its own clients
                slow.isEmpty()
                    ? names(typical.inOrder())
                        .filter(name -> !isReplaced(Set.of(name)))
                        .map(this::replaceDisk)
                    : Stream.of(makeEqual(slow)).filter(any -> !isReplaced(names(typical, slow))),
                removeSlow(typical, slow).stream(),
                names(typical.followers().stream().filter(one -> !slow.includes(one)).toList())
                    .filter(
                        any ->
                            planned.stream().allMatch(one -> leader(one).equals(leader(outcome))))
                    .map(this::moveLeader))
            .flatMap(steps -> best(steps.filter(this::helps).toList()).stream())
            .map(step -> "about " + QuorumText.ms(latencyMs(step)) + " if you " + step.text())
            .toList();
    return clauses.isEmpty()
        ? Optional.empty()
        : Optional.of(latency.subject() + " would take " + String.join(", or ", clauses) + ".");
  }

  private Quorum current() {
    return latency.model().typical().timings();
  }

  /** Current members come first, because their timings are measured, not assumed. */
  private Stream<String> names(List<MemberTiming> members) {
    return members.stream()
        .map(MemberTiming::name)
        .sorted()
        .sorted(Comparator.comparing(name -> !isCurrent(name)));
  }

  private static Set<String> names(Quorum cluster, SlowMembers slow) {
    return cluster.inOrder().stream()
        .filter(slow::includes)
        .map(MemberTiming::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> names(Quorum cluster) {
    return cluster.inOrder().stream().map(MemberTiming::name).collect(Collectors.toSet());
  }

  private String leader(Outcome of) {
    return of.of(current()).leader().name();
  }

  private boolean isReplaced(Set<String> names) {
    return planned.stream().anyMatch(one -> one.replaces(names));
  }

  private boolean isCurrent(String name) {
    return names(current()).contains(name);
  }

  /** The first of the steps that are about as good as the best. */
  private Optional<Step> best(List<Step> steps) {
    double bestMs = steps.stream().mapToDouble(this::latencyMs).min().orElse(0);
    return steps.stream().filter(step -> latencyMs(step) <= (1 + SAME_SHARE) * bestMs).findFirst();
  }

  private Step moveLeader(String name) {
    return new Step("move the leadership to " + name, measured -> outcome.ledBy(name, measured));
  }

  private Step replaceDisk(String name) {
    return new Step(
        "give " + name + " a disk like the fastest",
        afterOutcome(
            cluster ->
                withDisks(cluster, Set.of(name), Outcome.Like.FASTEST.in(cluster).syncMs())));
  }

  private Step makeEqual(SlowMembers slow) {
    return new Step(
        improvement(slow, Words::list), afterOutcome(cluster -> improve(cluster, slow)));
  }

  /** Such as {@code give m4 a disk like the others}. */
  static String improvement(SlowMembers slow, Function<Set<String>, String> names) {
    List<String> parts = new ArrayList<>();
    if (!slow.disks().isEmpty()) {
      parts.add(
          "give "
              + names.apply(slow.disks())
              + (slow.disks().size() == 1 ? " a disk" : " disks")
              + " like the others");
    }
    if (!slow.distant().isEmpty()) {
      parts.add("place " + names.apply(slow.distant()) + " near the leader");
    }
    return String.join(" and ", parts);
  }

  /** The cluster after that {@link #improvement}. */
  static Quorum improve(Quorum cluster, SlowMembers slow) {
    return slow.isEmpty()
        ? cluster
        : slow.withEqualDistances(withDisks(cluster, slow.disks(), slow.fastSyncMs(cluster)));
  }

  private static Quorum withDisks(Quorum cluster, Set<String> names, double syncMs) {
    return cluster.map(
        one -> names.contains(one.name()) ? OtherDisk.of(one, syncMs, cluster) : one);
  }

  /** Empty if only new members are slow, because that step would just cancel the plan. */
  private Optional<Step> removeSlow(Quorum typical, SlowMembers slow) {
    Set<String> names = names(typical, slow);
    names.removeIf(outcome::appoints);
    if (names.stream().noneMatch(this::isCurrent)
        || typical.voters() - names.size() < Recommendation.MIN_MEMBERS) {
      return Optional.empty();
    }
    Quorum smaller = outcome.without(names, current());
    int tolerated = smaller.voters() - smaller.size();
    String loss =
        tolerated < typical.voters() - typical.size()
            ? " and tolerate only " + Units.count(tolerated, "failure")
            : "";
    return Optional.of(
            new Step(
                "do without " + Words.list(names) + loss,
                measured -> outcome.without(names, measured)))
        .filter(
            any ->
                planned.stream().noneMatch(one -> names(one.of(current())).equals(names(smaller))));
  }

  private boolean helps(Step step) {
    return latency.model().runs().stream()
        .allMatch(
            run -> {
              double beforeMs = latency.ms(run, outcome::of);
              double savedMs = beforeMs - latency.ms(run, step.cluster());
              return savedMs >= Math.max(MARGIN_MS, MIN_SAVING * beforeMs);
            });
  }

  private double latencyMs(Step step) {
    return latency.meanMs(step.cluster());
  }

  private UnaryOperator<Quorum> afterOutcome(UnaryOperator<Quorum> change) {
    return measured -> change.apply(outcome.of(measured));
  }
}
