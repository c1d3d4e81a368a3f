package org.etcdbench.core.disturb;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.derived.RequestKind;

/**
 * Groups observed changes into steps. A change is seen after its cause, such as a new leader after
 * the election, so a step starts with the outage that led to it.
 */
final class ObservedSteps {
  /** Changes that follow each other within this time form one step. */
  private static final long TOGETHER_NS = Duration.ofSeconds(2).toNanos();

  /** How long before its start a step may have delayed requests: an election, and a poll. */
  private static final Duration LEAD = Duration.ofSeconds(3);

  /** Covers an election with a timeout of 5 s, which takes up to twice that. */
  private static final long LOOK_BACK_NS = Duration.ofSeconds(15).toNanos();

  /** A change is seen at most this long after the end of its outage. */
  private static final long DETECTION_NS = Duration.ofSeconds(1).toNanos();

  private static final long MIN_OUTAGE_NS = Duration.ofMillis(200).toNanos();

  private ObservedSteps() {}

  /** The steps before the end of the load. The changes may be in any order. */
  static StepImpacts of(List<SeenChange> changes, Map<RequestKind, RequestLog> logs, long endNs) {
    List<StepRecord> steps = new ArrayList<>();
    for (SeenChange change :
        changes.stream().sorted(Comparator.comparingDouble(SeenChange::atSeconds)).toList()) {
      long seenNs = Math.round(change.atSeconds() * NS_PER_S);
      if (change.kind() == SeenChange.Kind.UNOBSERVED || seenNs >= endNs) {
        continue;
      }
      long fromNs =
          logs.entrySet().stream()
              .mapToLong(log -> startNs(StepImpacts.impacts(log), seenNs))
              .reduce(seenNs, Math::min);
      String what = change.what();
      while (!steps.isEmpty() && fromNs - steps.get(steps.size() - 1).toNs() <= TOGETHER_NS) {
        StepRecord previous = steps.remove(steps.size() - 1);
        fromNs = Math.min(fromNs, previous.fromNs());
        what = previous.what() + "; " + what;
      }
      steps.add(new StepRecord("seen", what, null, fromNs, seenNs, null, null, null));
    }
    return new StepImpacts(steps, List.of(), endNs, LEAD);
  }

  /** The start of the outage that led to a change; without one, the time of the change. */
  private static long startNs(Impacts impacts, long seenNs) {
    long earliestNs = Math.max(0, seenNs - LOOK_BACK_NS);
    Optional<Span> gap = outage(impacts, earliestNs, seenNs);
    while (gap.isPresent() && seenNs - gap.get().toNs() > DETECTION_NS) {
      gap = outage(impacts, gap.get().toNs(), seenNs);
    }
    return gap.map(Span::fromNs).filter(fromNs -> fromNs > earliestNs).orElse(seenNs);
  }

  private static Optional<Span> outage(Impacts impacts, long fromNs, long toNs) {
    return impacts
        .longestGap("", new Span(fromNs, toNs))
        .filter(gap -> gap.lengthNs() >= MIN_OUTAGE_NS);
  }
}
