package org.etcdbench.core.disturb;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.result.derived.RequestKind;

/** Turns the steps of a run into the figures that depend on the size of the database. */
record StoragePhases(StepImpacts run, Map<RequestKind, RequestLog> logs) {

  List<StorageRun.Phase> measure() {
    if (run.steps().isEmpty()) {
      return List.of();
    }
    Span steady = run.baseline();
    List<StorageRun.Phase> phases = new ArrayList<>();
    phases.add(
        new StorageRun.Phase(
            StorageRun.Kind.STEADY,
            seconds(steady),
            seconds(steady),
            null,
            null,
            requests(steady)));
    for (StepRecord step : run.steps()) {
      StepRecord.Work work = step.work();
      if (work != null) {
        period(step, work).map(period -> phase(work, period)).ifPresent(phases::add);
      }
    }
    return phases;
  }

  /** A new member's time starts with its process. It has none if it never caught up. */
  private Optional<Span> period(StepRecord step, StepRecord.Work work) {
    if (work.kind() != StorageRun.Kind.JOIN) {
      return Optional.of(new Span(step.fromNs(), step.toNs()))
          .filter(period -> period.toNs() <= run.endNs());
    }
    return run.seen().stream()
        .filter(
            seen ->
                seen.kind() == DisturbStep.SeenChange.Kind.CAUGHT_UP
                    && work.member().equals(seen.member()))
        .findFirst()
        .map(seen -> new Span(step.toNs(), Math.round(seen.atSeconds() * NS_PER_S)));
  }

  private StorageRun.Phase phase(StepRecord.Work work, Span period) {
    Double blockedSeconds =
        work.kind() != StorageRun.Kind.DEFRAGMENTATION
            ? null
            : impacts()
                .flatMap(impacts -> impacts.longestGap(work.member(), period).stream())
                .map(StoragePhases::seconds)
                .min(Double::compare)
                .orElse(null);
    return new StorageRun.Phase(
        work.kind(),
        seconds(period),
        Objects.requireNonNullElse(work.seconds(), seconds(period)),
        blockedSeconds,
        work.bytes(),
        requests(period));
  }

  private List<StorageRun.Requests> requests(Span period) {
    return impacts().map(impacts -> impacts.requests(period)).toList();
  }

  private Stream<Impacts> impacts() {
    return logs.entrySet().stream().map(StepImpacts::impacts);
  }

  private static double seconds(Span period) {
    return period.lengthNs() / NS_PER_S;
  }
}
