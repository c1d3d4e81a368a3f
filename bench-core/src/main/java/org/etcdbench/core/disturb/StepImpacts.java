package org.etcdbench.core.disturb;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.derived.RequestKind;

/**
 * Divides a run into the periods of its steps and undisturbed periods, and measures each step.
 *
 * @param steps in the order of time
 * @param seen changes of the members
 * @param endNs when the load ended
 * @param lead how long before its recorded time a step may really have started
 */
record StepImpacts(List<StepRecord> steps, List<SeenChange> seen, long endNs, Duration lead) {

  /** Connections and members' caches are cold at first. */
  private static final Duration SETTLE = Duration.ofSeconds(3);

  /** The p99 before a step covers this long. */
  private static final Duration BEFORE = Duration.ofSeconds(20);

  /** A step's lead leaves at least this long to the previous step. */
  private static final Duration MIN_OWN = Duration.ofSeconds(1);

  /** Adding a member continues until these have happened. */
  private static final Set<SeenChange.Kind> JOINING =
      EnumSet.of(
          SeenChange.Kind.SNAPSHOT_RECEIVED,
          SeenChange.Kind.FIRST_RESPONSE,
          SeenChange.Kind.CAUGHT_UP);

  /**
   * The steps with their impact on each kind of request.
   *
   * @param pausesNs the start and end of each pause of the generator
   */
  List<DisturbStep> measure(Map<RequestKind, RequestLog> logs, NavigableMap<Long, Long> pausesNs) {
    if (steps.isEmpty()) {
      return List.of();
    }
    Span baseline = baseline();
    List<Span> undisturbed = new ArrayList<>(List.of(baseline));
    List<List<RequestImpact>> impacts = new ArrayList<>();
    long calmFromNs = baseline.fromNs();
    for (int i = 0; i < steps.size(); i++) {
      long atNs = steps.get(i).fromNs();
      long untilNs = untilNs(i);
      String member = steps.get(i).affectedMember();
      long beforeNs = Math.min(atNs, Math.max(calmFromNs, atNs - BEFORE.toNanos()));
      List<RequestImpact> ofStep =
          logs.entrySet().stream()
              .map(log -> impacts(log).of(baseline, beforeNs, atNs, untilNs, member))
              .toList();
      impacts.add(ofStep);
      double recoverySeconds =
          ofStep.stream()
              .flatMap(impact -> impact.recovery().stream())
              .max(Double::compare)
              .orElse(0.0);
      calmFromNs = Math.max(steps.get(i).toNs(), atNs + Math.round(recoverySeconds * NS_PER_S));
      long quietNs = Math.max(calmFromNs, window(i).toNs());
      if (quietNs < startNs(i + 1)
          && ofStep.stream().allMatch(impact -> impact.recovery().isPresent())) {
        undisturbed.add(new Span(quietNs, startNs(i + 1)));
      }
    }
    Map<RequestKind, Attribution> attributions = new HashMap<>();
    logs.forEach(
        (kind, log) -> attributions.put(kind, new Attribution(log, endNs, undisturbed, pausesNs)));
    return IntStream.range(0, steps.size())
        .mapToObj(i -> attributed(i, impacts.get(i), attributions))
        .toList();
  }

  /** Adds the probe's reads to the measured steps during which the load was paused. */
  List<DisturbStep> withReads(List<DisturbStep> measured, PauseReads reads) {
    List<DisturbStep> all = new ArrayList<>();
    for (int i = 0; i < measured.size(); i++) {
      DisturbStep step = measured.get(i);
      boolean paused = step.impacts().stream().anyMatch(one -> one.loadPausedSeconds() != null);
      Span period = new Span(startNs(i), Math.max(startNs(i), startNs(i + 1)));
      all.add(paused ? reads.in(period).map(step::withProbeReads).orElse(step) : step);
    }
    return all;
  }

  /** Adds the cost of each lagging watch to the measured steps. */
  List<DisturbStep> withWatches(
      List<DisturbStep> measured, Map<RequestKind, RequestLog> logs, List<SeriesPoint> points) {
    List<DisturbStep> all = new ArrayList<>(measured);
    for (int i = 0; i < steps.size(); i++) {
      StepRecord step = steps.get(i);
      LaggingWatch watch = step.watch();
      if (watch != null) {
        all.set(
            i,
            all.get(i)
                .with(
                    watch.measure(baseline(), new Span(step.fromNs(), step.toNs()), logs, points)));
      }
    }
    return all;
  }

  static Impacts impacts(Map.Entry<RequestKind, RequestLog> log) {
    return new Impacts(log.getKey().operation(), log.getValue(), log.getKey().test());
  }

  /** The undisturbed period before the first step. */
  Span baseline() {
    return new Span(Math.min(SETTLE.toNanos(), startNs(0) / 2), startNs(0));
  }

  private DisturbStep attributed(
      int index, List<RequestImpact> impacts, Map<RequestKind, Attribution> attributions) {
    List<RequestImpact> checked = new ArrayList<>();
    for (RequestImpact impact : impacts) {
      Attribution attribution = Objects.requireNonNull(attributions.get(RequestKind.of(impact)));
      checked.add(
          attribution
              .of(window(index), startNs(index + 1), steps.get(index).affectedMember())
              .map(impact::with)
              .orElse(impact));
    }
    return steps.get(index).with(checked, seenIn(index));
  }

  /**
   * The earliest time at which a step may have started; the end of the load after the last step.
   */
  private long startNs(int index) {
    if (index == steps.size()) {
      return endNs;
    }
    long atNs = steps.get(index).fromNs();
    long earliestNs = index == 0 ? 0 : steps.get(index - 1).toNs() + MIN_OWN.toNanos();
    return Math.min(atNs, Math.max(earliestNs, atNs - lead.toNanos()));
  }

  private long untilNs(int index) {
    return index + 1 < steps.size() ? steps.get(index + 1).fromNs() : endNs;
  }

  private Span window(int index) {
    long doneNs =
        seenIn(index).stream()
            .filter(change -> JOINING.contains(change.kind()))
            .mapToLong(change -> Math.round(change.atSeconds() * NS_PER_S))
            .reduce(steps.get(index).toNs(), Math::max);
    return new Span(
        startNs(index), Math.min(startNs(index + 1), doneNs + Attribution.WINDOW.toNanos()));
  }

  private List<SeenChange> seenIn(int index) {
    return seen.stream()
        .filter(
            one ->
                one.atSeconds() >= steps.get(index).fromNs() / NS_PER_S
                    && one.atSeconds() < untilNs(index) / NS_PER_S)
        .toList();
  }
}
