package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Words;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;

/** Finds steps that would shorten writes much: equal members, fewer members, or another leader. */
record Remedies(WriteLatency latency, UnaryOperator<Quorum> cluster) {
  /** A step must save this share of the latency in every run, and at least the margin. */
  private static final double MIN_SAVING = 0.25;

  private static final double MARGIN_MS = 1;
  private static final double SAME_SHARE = 0.1;
  private static final int MIN_MEMBERS = 3;

  private record Step(String text, UnaryOperator<Quorum> change) {}

  /** A sentence with the best step of each kind; empty if none helps. */
  Optional<String> sentence() {
    Quorum typical = cluster.apply(current());
    SlowMembers slow = SlowMembers.in(List.of(typical));
    List<String> clauses =
        Stream.of(
                // a slow member that is left out would still delay its own clients
                slow.isEmpty()
                    ? names(typical.inOrder()).map(Remedies::replaceDisk)
                    : Stream.of(makeEqual(slow)),
                removeSlow(typical, slow).stream(),
                names(typical.followers().stream().filter(one -> !slow.includes(one)).toList())
                    .map(Remedies::moveLeader))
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

  private boolean isCurrent(String name) {
    return current().inOrder().stream().anyMatch(one -> one.name().equals(name));
  }

  /** The first of the steps that are about as good as the best. */
  private Optional<Step> best(List<Step> steps) {
    double bestMs = steps.stream().mapToDouble(this::latencyMs).min().orElse(0);
    return steps.stream().filter(step -> latencyMs(step) <= (1 + SAME_SHARE) * bestMs).findFirst();
  }

  private static Step moveLeader(String name) {
    return new Step(
        "move the leadership to " + name,
        quorum ->
            quorum.followers().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .map(quorum::ledBy)
                .orElse(quorum));
  }

  private static Step replaceDisk(String name) {
    return new Step(
        "give " + name + " a disk like the fastest",
        quorum ->
            quorum.map(
                one ->
                    one.name().equals(name)
                        ? one.withSync(Outcome.Like.FASTEST.in(quorum).syncMs())
                        : one));
  }

  private static Step makeEqual(SlowMembers slow) {
    List<String> parts = new ArrayList<>();
    if (!slow.disks().isEmpty()) {
      parts.add(
          "give "
              + Words.list(slow.disks())
              + (slow.disks().size() == 1 ? " a disk" : " disks")
              + " like the others");
    }
    if (!slow.distant().isEmpty()) {
      parts.add("place " + Words.list(slow.distant()) + " near the leader");
    }
    return new Step(
        String.join(" and ", parts),
        quorum -> slow.withEqualDistances(slow.withEqualDisks(quorum)));
  }

  /** Empty if only new members are slow, because that step would just cancel the plan. */
  private Optional<Step> removeSlow(Quorum typical, SlowMembers slow) {
    Set<String> names =
        typical.followers().stream()
            .filter(slow::includes)
            .map(MemberTiming::name)
            .collect(Collectors.toCollection(TreeSet::new));
    return names.stream().noneMatch(this::isCurrent)
            || typical.voters() - names.size() < MIN_MEMBERS
        ? Optional.empty()
        : Optional.of(new Step("do without " + Words.list(names), quorum -> quorum.without(names)));
  }

  private boolean helps(Step step) {
    return latency.model().runs().stream()
        .allMatch(
            run -> {
              double beforeMs = latency.ms(run, cluster);
              double savedMs = beforeMs - latency.ms(run, after(step));
              return savedMs >= Math.max(MARGIN_MS, MIN_SAVING * beforeMs);
            });
  }

  private double latencyMs(Step step) {
    return latency.meanMs(after(step));
  }

  private UnaryOperator<Quorum> after(Step step) {
    return quorum -> step.change().apply(cluster.apply(quorum));
  }
}
