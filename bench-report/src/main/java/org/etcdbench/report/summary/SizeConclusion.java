package org.etcdbench.report.summary;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Texts;

/**
 * Answers a comparison of cluster sizes in one sentence. It always names the writes, which bear the
 * cost of more members. With two sizes, it adds the largest loss among the other requests, or else
 * their largest gain.
 *
 * @param changes all changes of the headline
 * @param holdingElsewhere those of them that say what to expect on separate machines
 * @param conditions such as {@code 100 clients}; may be empty
 */
record SizeConclusion(
    List<HeadlineChange> changes, List<HeadlineChange> holdingElsewhere, String conditions) {
  private static final String ESTIMATE = " (an estimate)";

  /** A change dwarfs another if it is this many times as large. */
  private static final double MUCH_LARGER = 2;

  /** Any loss ranks above any gain, and then the larger change above the smaller. */
  private static final Comparator<HeadlineChange> IMPORTANCE =
      Comparator.comparing(SizeConclusion::isLoss)
          .thenComparingDouble(one -> Math.abs(Math.log(one.ratio())));

  /** Empty if the main change mostly shows that members queued for this machine's CPUs. */
  Optional<String> sentence() {
    if (chosen().stream()
        .flatMap(List::stream)
        .anyMatch(one -> one.decision() == Change.Kind.UNKNOWN)) {
      return Optional.empty();
    }
    List<HeadlineChange> undecided = undecided();
    // a gain is no answer while its cost is unknown
    List<List<HeadlineChange>> known =
        chosen().stream()
            .map(
                ofSize ->
                    undecided.contains(ofSize.get(0))
                        ? ofSize.stream().skip(1).filter(SizeConclusion::isLoss).toList()
                        : ofSize)
            .filter(ofSize -> !ofSize.isEmpty())
            .toList();
    return Optional.of(
        Texts.join(
            " ",
            known.isEmpty() ? "" : expectation(known),
            undecided.isEmpty() ? "" : cannotTell(undecided)));
  }

  /** The main change of each size for which the runs give neither a ratio nor a useful bound. */
  List<HeadlineChange> undecided() {
    return mainChanges().stream().filter(main -> ChangeText.boundsNothing(main.change())).toList();
  }

  /** The change that the sentence names first for each size. */
  List<HeadlineChange> mainChanges() {
    return chosen().stream().map(ofSize -> ofSize.get(0)).toList();
  }

  /** For each size, its main change and any other that the sentence names. */
  private List<List<HeadlineChange>> chosen() {
    Collection<List<HeadlineChange>> sizes =
        Groups.by(changes, one -> one.other().value()).values();
    return sizes.stream().map(ofSize -> choose(ofSize, sizes.size() == 1)).toList();
  }

  private static String cannotTell(List<HeadlineChange> undecided) {
    HeadlineChange first = undecided.get(0);
    List<String> sizes =
        Stream.concat(
                Stream.of(first.base().value()), undecided.stream().map(one -> one.other().value()))
            .toList();
    return "For "
        + name(first)
        + (first.load().isEmpty() ? "" : " (" + first.load() + ")")
        + ", "
        + Units.count(first.runs(), "run")
        + " cannot tell "
        + Words.list(sizes)
        + " members apart.";
  }

  private String expectation(List<List<HeadlineChange>> chosen) {
    List<HeadlineChange> named = chosen.stream().flatMap(List::stream).toList();
    boolean allEstimated = named.stream().allMatch(SizeConclusion::isEstimate);
    StringBuilder text = new StringBuilder();
    boolean oneFigure =
        named.stream().map(one -> List.of(one.test(), one.metric().name())).distinct().count() == 1;
    for (List<HeadlineChange> ofSize : chosen) {
      boolean repeated = oneFigure && !text.isEmpty();
      text.append(
          text.isEmpty() ? opening(named) : "; with " + ofSize.get(0).other().value() + ", ");
      text.append(
          ofSize.stream()
              .map(
                  one -> phrase(one, repeated) + (isEstimate(one) && !allEstimated ? ESTIMATE : ""))
              .collect(Collectors.joining(isStated(ofSize.get(0)) ? " and " : ", and about ")));
    }
    if (named.size() == 1 && isStated(named.get(0)) && isMeasuredLatency(named.get(0))) {
      text.append(": ")
          .append(ChangeText.instead(named.get(0).other().figure(), named.get(0).base().figure()));
    }
    if (allEstimated) {
      text.append(ESTIMATE);
    } else if (!conditions.isEmpty() && named.stream().noneMatch(SizeConclusion::isEstimate)) {
      text.append(" (").append(conditions).append(')');
    }
    return text + ".";
  }

  private static List<HeadlineChange> choose(List<HeadlineChange> ofSize, boolean withOthers) {
    List<HeadlineChange> writes = ofSize.stream().filter(one -> one.scenario().writes()).toList();
    HeadlineChange main = mainOf(writes.isEmpty() ? ofSize : writes);
    Optional<HeadlineChange> other =
        ofSize.stream()
            .filter(one -> withOthers && !one.equals(main) && !one.scenario().writes())
            .filter(SizeConclusion::isStated)
            .max(IMPORTANCE);
    return Stream.concat(Stream.of(main), other.stream()).toList();
  }

  /**
   * The largest loss, or else the first change, so that a gain cannot hide a possible loss. Only a
   * gain that dwarfs the other changes, such as that from removing a slow minority, comes first.
   */
  private static HeadlineChange mainOf(List<HeadlineChange> all) {
    Map<String, List<HeadlineChange>> overAll =
        Groups.by(all.stream().filter(SizeConclusion::mayCover).toList(), HeadlineChange::load);
    List<HeadlineChange> candidates =
        all.stream()
            .filter(
                one ->
                    overAll.getOrDefault(one.load(), List.of()).stream()
                        .noneMatch(other -> covers(other, one)))
            .toList();
    return candidates.stream()
        .filter(one -> isStated(one) && isLoss(one))
        .max(IMPORTANCE)
        .or(() -> candidates.stream().filter(one -> dwarfsOthers(one, candidates)).findFirst())
        .orElse(candidates.get(0));
  }

  /**
   * At a fixed rate, the latency over all members is what clients see, and what a prediction leads
   * with. If its change is known, it may stand for that at the leader.
   */
  private static boolean mayCover(HeadlineChange change) {
    return change.scenario().target().equals(Target.ALL)
        && change.scenario().load() instanceof OpenLoad
        && isMeasuredLatency(change)
        && isStated(change);
  }

  /** For changes under the same load. A loss only at the leader is never covered. */
  private static boolean covers(HeadlineChange overAll, HeadlineChange toLeader) {
    return toLeader.scenario().target().equals(Target.LEADER)
        && overAll.scenario().operation() == toLeader.scenario().operation()
        && (isLoss(overAll) || !isLoss(toLeader) || !isStated(toLeader));
  }

  private static boolean dwarfsOthers(HeadlineChange gain, List<HeadlineChange> all) {
    return gain.change().significant()
        && all.stream()
            .filter(one -> !one.equals(gain))
            .allMatch(
                one ->
                    one.decision() != Change.Kind.UNKNOWN
                        && factor(gain) >= MUCH_LARGER * factor(one));
  }

  /** The size of a change in either direction, or of its bound if that is all that is known. */
  private static double factor(HeadlineChange change) {
    double ratio =
        isStated(change) ? change.ratio() : ChangeText.worstRatio(change.change(), change.metric());
    return Math.max(ratio, 1 / ratio);
  }

  private String opening(List<HeadlineChange> named) {
    HeadlineChange first = named.get(0);
    return "With "
        + Units.count(Long.parseLong(first.other().value()), "member")
        + " instead of "
        + first.base().value()
        + ", "
        + verb(named)
        + " ";
  }

  private String verb(List<HeadlineChange> named) {
    if (named.stream().anyMatch(one -> one.decision() == Change.Kind.PRELIMINARY)) {
      return "one run suggests";
    }
    if (holdingElsewhere.containsAll(named)) {
      return isStated(named.get(0)) ? "expect about" : "expect";
    }
    return named.stream().anyMatch(SizeConclusion::isStated)
        ? "the runs show"
        : "the runs give only a bound:";
  }

  /** A figure that is {@code repeated} for a further size need not be named again. */
  private static String phrase(HeadlineChange change, boolean repeated) {
    if (isStated(change)) {
      return amount(change, change.ratio(), repeated);
    }
    double worst = ChangeText.worstRatio(change.change(), change.metric());
    return Change.good(change.metric(), worst)
        ? "no loss for " + name(change)
        : "at worst " + amount(change, worst, repeated);
  }

  /** Such as {@code 16% fewer writes} or {@code 2.1 times the mean latency for writes}. */
  private static String amount(HeadlineChange change, double ratio, boolean repeated) {
    // other tests have names that cannot be counted, such as those of a mix or of custom code
    boolean countable =
        isThroughput(change)
            && !change.scenario().custom()
            && Set.of(Operation.PUT, Operation.RANGE).contains(change.scenario().operation());
    String what = countable ? name(change) : change.metric().title() + " for " + name(change);
    if (ratio >= ChangeText.MANY_TIMES) {
      return ChangeText.times(ratio) + " the " + what;
    }
    String less = countable ? " fewer" : " lower";
    String more = countable ? " more" : " higher";
    return ChangeText.percent(ratio) + (ratio < 1 ? less : more) + (repeated ? "" : " " + what);
  }

  private static String name(HeadlineChange change) {
    return ChangeClauses.name(change.test(), change.scenario());
  }

  /** Whether the sentence gives the ratio itself, and not a bound. */
  private static boolean isStated(HeadlineChange change) {
    return change.change().significant() || change.decision() == Change.Kind.PRELIMINARY;
  }

  private static boolean isLoss(HeadlineChange change) {
    return !Change.good(change.metric(), change.ratio());
  }

  private static boolean isThroughput(HeadlineChange change) {
    return change.metric().equals(Metrics.QPS);
  }

  private static boolean isMeasuredLatency(HeadlineChange change) {
    return !isEstimate(change)
        && !isThroughput(change)
        && change.quantity() == HeadlineChange.Quantity.LATENCY_MS;
  }

  private static boolean isEstimate(HeadlineChange change) {
    return change.basis() == HeadlineChange.Basis.ESTIMATED;
  }
}
