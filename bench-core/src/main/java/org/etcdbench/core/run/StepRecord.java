package org.etcdbench.core.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.disturb.Impacts;
import org.etcdbench.core.disturb.RequestLog;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.scenario.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Something that happened to a cluster, before it is known what clients noticed.
 *
 * @param event as it was asked for
 * @param what in words
 * @param failure why it could not be done; null if it was
 * @param fromNs when it began, after the load did
 * @param toNs when it was done
 * @param joined the member that it added; null if none
 */
record StepRecord(
    String event,
    String what,
    @Nullable String failure,
    long fromNs,
    long toNs,
    @Nullable String joined) {
  /** Connections and members' caches are cold at first. */
  private static final Duration SETTLE = Duration.ofSeconds(3);

  /** The seconds right before a step are what it is compared with. */
  private static final Duration BEFORE = Duration.ofSeconds(20);

  private static final double NS_PER_S = 1e9;

  /** With what clients noticed, and members did, until the next one. */
  DisturbStep with(List<RequestImpact> impacts, List<SeenChange> seen) {
    return new DisturbStep(
        event, what, failure, fromNs / NS_PER_S, (toNs - fromNs) / NS_PER_S, impacts, seen, joined);
  }

  /**
   * What clients noticed of steps.
   *
   * @param steps in the order of time
   * @param endNs when the load ended
   */
  static List<DisturbStep> judged(
      List<StepRecord> steps, long endNs, Map<Operation, RequestLog> logs, List<SeenChange> seen) {
    List<DisturbStep> judged = new ArrayList<>();
    long calmFromNs = SETTLE.toNanos();
    for (int i = 0; i < steps.size(); i++) {
      StepRecord step = steps.get(i);
      long atNs = step.fromNs();
      long untilNs = i + 1 < steps.size() ? steps.get(i + 1).fromNs() : endNs;
      long beforeNs = Math.min(atNs, Math.max(calmFromNs, atNs - BEFORE.toNanos()));
      List<RequestImpact> impacts = new ArrayList<>();
      logs.forEach(
          (operation, log) -> impacts.add(new Impacts(operation, log).of(beforeNs, atNs, untilNs)));
      judged.add(step.with(impacts, between(seen, atNs, untilNs)));
      double recovered =
          impacts.stream()
              .flatMap(impact -> impact.recovery().stream())
              .max(Double::compare)
              .orElse(0.0);
      calmFromNs = Math.max(step.toNs(), atNs + Math.round(recovered * NS_PER_S));
    }
    return judged;
  }

  private static List<SeenChange> between(List<SeenChange> seen, long fromNs, long toNs) {
    return seen.stream()
        .filter(one -> one.atSeconds() >= fromNs / NS_PER_S && one.atSeconds() < toNs / NS_PER_S)
        .toList();
  }
}
