package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.RowWords;

/** Explains the outcomes of a plan, from the test that best reflects the members' timings. */
record OutcomeRemarks(WriteModel model, WriteLatency remedied, List<Outcome> outcomes) {

  /** Uneven syncs are named if they cause this share of a slowdown. */
  private static final double UNEVEN_SHARE = 0.5;

  private Quorum current() {
    return model.typical().timings();
  }

  /** Suggests a single change that would speed up the measured cluster. */
  Optional<String> aboutCurrent() {
    return new Remedies(remedied, outcomes.get(0).unchanged(), outcomes)
        .sentence()
        .map(
            text ->
                "With the current "
                    + current().voters()
                    + " members, "
                    + RowWords.uncapitalized(text));
  }

  /**
   * A remark on writes to the leader in an outcome, and one on its remedy, as far as it has them.
   */
  List<String> about(Outcome outcome, Forecast.Size size) {
    return Stream.of(
            size.causes().map(causes -> aboutLeader(outcome, causes)),
            size.clients()
                .map(Forecast.Clients::causes)
                .or(size::causes)
                .map(Forecast.Causes::remedy))
        .flatMap(Optional::stream)
        .filter(remark -> !remark.isEmpty())
        .map(remark -> name(outcome) + ": " + remark)
        .toList();
  }

  private String aboutLeader(Outcome outcome, Forecast.Causes causes) {
    Quorum after = outcome.of(current());
    SlowMembers slow = SlowMembers.in(List.of(after));
    double latencyMs = model.predictedMs(outcome::of);
    QuorumText text = new QuorumText(after, slow, latencyMs);
    boolean large = OutcomeCauses.isLarge(model.measuredMs(), latencyMs);
    List<String> sentences = new ArrayList<>();
    if (text.delaysWrites() && !slow.includes(after.leader())) {
      sentences.add(text.quorumShortage());
    } else if (text.delaysWrites()
        || (large && causes.disksMs() + causes.networkMs() > Math.abs(causes.memberCountMs()))) {
      sentences.add(waitsFor(after));
    }
    if (!text.delaysWrites()) {
      text.risk().ifPresent(sentences::add);
    }
    double unevenMs = latencyMs - model.steady().predictedMs(outcome::of);
    double addedMs = latencyMs - model.measuredMs();
    // overlapping writes wait in ways that the steady model omits, even if syncs are even
    boolean overlap = after.traffic().evenPerSec() * after.commitMs() > Units.MS_PER_S;
    if (large && !overlap && addedMs > 0 && unevenMs >= UNEVEN_SHARE * addedMs) {
      sentences.add(
          "Syncs that take much longer than their mean add "
              + QuorumText.ms(Math.min(unevenMs, addedMs))
              + " to writes to the leader.");
    }
    return String.join(" ", sentences);
  }

  private static String name(Outcome outcome) {
    return Units.count(outcome.members(), "member")
        + (outcome.label().isEmpty() ? "" : ", if new ones are " + outcome.label());
  }

  private static String waitsFor(Quorum cluster) {
    MemberTiming last = cluster.inOrder().get(cluster.size() - 1);
    return last.acknowledgementMs() > cluster.leader().syncMs()
        ? "Writes wait for a quorum of "
            + cluster.size()
            + ", which "
            + last.name()
            + " completes ("
            + times(List.of(last))
            + ")."
        : "Writes wait for the disk of the leader, "
            + cluster.leader().name()
            + " (sync "
            + Units.ms(cluster.leader().syncMs())
            + " ms).";
  }

  /** What to know before choosing among unrelated outcomes. */
  List<String> precautions() {
    List<String> sentences = new ArrayList<>();
    outcomes.stream()
        .filter(one -> one.surplus(current()).contains(current().leader().name()))
        .findFirst()
        .map(one -> one.of(current()).leader().name())
        .ifPresent(
            successor ->
                sentences.add(
                    "Before you remove the leader, "
                        + current().leader().name()
                        + ", move the leadership to "
                        + successor
                        + "."));
    learners().ifPresent(sentences::add);
    unknownDistances().ifPresent(sentences::add);
    return sentences;
  }

  private Optional<String> unknownDistances() {
    return Optional.of(
            "The result has no round-trip times, so the current members are assumed to be close together.")
        .filter(any -> !model.typical().run().roundTripsKnown());
  }

  /** Everything that the prediction assumes about the members. */
  List<String> assumptions() {
    List<String> sentences = new ArrayList<>();
    for (Outcome outcome : outcomes) {
      List<String> surplus = outcome.surplus(current());
      if (!surplus.isEmpty()) {
        sentences.add(
            "For "
                + Units.count(outcome.members(), "member")
                + ", the slowest leave: "
                + Words.list(surplus)
                + ".");
      }
    }
    learners().ifPresent(sentences::add);
    for (Outcome.Like like : Outcome.Like.values()) {
      outcomes.stream()
          .filter(outcome -> outcome.like() == like && !outcome.fresh(current()).isEmpty())
          .reduce((smaller, larger) -> larger)
          .ifPresent(outcome -> sentences.add(newMembers(outcome)));
    }
    outcomes.stream().map(this::leader).forEach(sentences::add);
    unknownDistances().ifPresent(sentences::add);
    return sentences.stream().distinct().toList();
  }

  private Optional<String> learners() {
    List<MemberTiming> learners = model.typical().run().learners();
    if (learners.isEmpty()) {
      return Optional.empty();
    }
    String names = Words.list(learners.stream().map(MemberTiming::name).toList());
    String are =
        learners.size() == 1 ? "The learner " + names + " is" : "The learners " + names + " are";
    return Optional.of(
        outcomes.stream().allMatch(outcome -> outcome.promoted(current()).isEmpty())
            ? are + " not counted (sync " + list(learners, MemberTiming::syncMs) + ")."
            : are
                + " promoted first (sync "
                + list(learners, MemberTiming::syncMs)
                + "), and assumed to be as close as the others.");
  }

  private String newMembers(Outcome outcome) {
    String times = times(outcome.fresh(current()));
    return switch (outcome.like()) {
      case FASTEST -> "The current members differ, so new ones may be fast (" + times + ").";
      case SLOWEST ->
          "They may also be slow ("
              + times
              + "); to choose, use --sync and --round-trip, or --hosts.";
      case TYPICAL ->
          outcome.plan().joining().candidates().isEmpty()
              ? "New members are assumed to be like the current ones (" + times + ")."
              : "New members are assumed to have "
                  + times
                  + ", and syncs that vary as much as the current ones.";
    };
  }

  private String leader(Outcome outcome) {
    String after = outcome.of(current()).leader().name();
    if (after.equals(current().leader().name())) {
      return after + " stays the leader.";
    }
    return outcome.plan().leader().isPresent()
        ? "The leadership moves from " + current().leader().name() + " to " + after + "."
        : "The leader leaves, so move the leadership to "
            + after
            + " first; an election may choose a slower member.";
  }

  private static String times(List<MemberTiming> members) {
    return "sync "
        + list(members, MemberTiming::syncMs)
        + ", round trip "
        + list(members, MemberTiming::roundTripMs);
  }

  private static String list(List<MemberTiming> members, ToDoubleFunction<MemberTiming> ms) {
    List<String> each = members.stream().map(member -> Units.ms(ms.applyAsDouble(member))).toList();
    return String.join("/", Set.copyOf(each).size() == 1 ? each.subList(0, 1) : each) + " ms";
  }
}
