package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.StorageRun.Kind;
import org.etcdbench.core.result.StorageRun.Phase;
import org.etcdbench.core.result.StorageRun.Requests;
import org.etcdbench.core.scenario.Slo;

/**
 * Checks targets for each database. They apply while all members serve clients: without an event,
 * during lists and during compaction. An operator moves clients off a member for the other events.
 */
public final class StorageTargets {
  private static final Map<Kind, String> PHASES =
      new EnumMap<>(
          Map.of(
              Kind.STEADY, "without an event",
              Kind.LIST, "during unpaged lists",
              Kind.PAGED_LIST, "during paged lists",
              Kind.COMPACTION, "during compaction"));

  private static final List<Slo.Figure> PERCENTILES =
      List.of(Slo.Figure.P50, Slo.Figure.P90, Slo.Figure.P99, Slo.Figure.P999);

  private StorageTargets() {}

  static List<Objective.Outcome> of(Slo slo, BenchResult result, List<StorageSize> sizes) {
    return sizes.stream().map(size -> outcome(slo, size, usable(slo, result, size))).toList();
  }

  /** A run that is invalid or lacks an event can miss a target, but cannot show that it is met. */
  private static boolean usable(Slo slo, BenchResult result, StorageSize size) {
    List<DisturbStep> steps =
        result.disturbed().orElseThrow().steps().stream()
            .filter(step -> size.database().equals(step.database()))
            .toList();
    return steps.size() == size.runs().size() * result.profile().script().size()
        && steps.stream().allMatch(step -> step.failed().isEmpty())
        && result.scenarios().stream()
            .filter(row -> size.database().equals(row.scenario().database()))
            .allMatch(
                row ->
                    row.verdict().valid()
                        && !(slo.appliesTo(row.scenario()) && Objectives.omitsResponses(slo, row)));
  }

  /** The worst phase and operation, each by its median over the runs. */
  private static Objective.Outcome outcome(Slo slo, StorageSize size, boolean usable) {
    Map<String, List<OptionalDouble>> values = new LinkedHashMap<>();
    boolean hidden = false;
    for (Phase phase :
        size.runs().stream()
            .flatMap(run -> run.phases().stream())
            .filter(one -> appliesTo(one.kind()))
            .toList()) {
      for (Requests requests : phase.requests()) {
        if (slo.only().stream().allMatch(requests.operation()::equals)) {
          values
              .computeIfAbsent(
                  requests.operation().noun() + " " + PHASES.get(phase.kind()),
                  test -> new ArrayList<>())
              .add(value(slo, phase, requests));
          // response times exclude requests that timed out
          hidden |= Objectives.isLatency(slo) && requests.failed() > 0;
        }
      }
    }
    boolean complete =
        usable
            && !hidden
            && values.values().stream().flatMap(List::stream).allMatch(OptionalDouble::isPresent);
    Comparator<Objective.Outcome> byValue = Comparator.comparingDouble(Objective.Outcome::worst);
    return values.entrySet().stream()
        .flatMap(
            test ->
                DisturbedEvent.Range.of(
                        test.getValue().stream().flatMapToDouble(OptionalDouble::stream))
                    .stream()
                    .map(
                        range ->
                            Objective.Outcome.of(
                                size.label(),
                                verdict(slo, range.median(), complete),
                                range.median(),
                                test.getKey())))
        .max(slo.figure().atMost() ? byValue : byValue.reversed())
        .orElse(Objective.Outcome.of(size.label(), Objective.Verdict.UNKNOWN, Double.NaN, ""));
  }

  private static Objective.Verdict verdict(Slo slo, double value, boolean complete) {
    if (!slo.isMetBy(value)) {
      return Objective.Verdict.MISSED;
    }
    return complete ? Objective.Verdict.MET : Objective.Verdict.UNKNOWN;
  }

  private static OptionalDouble value(Slo slo, Phase phase, Requests requests) {
    long all = requests.ok() + requests.failed();
    if (!Objectives.isLatency(slo)) {
      return all == 0
          ? OptionalDouble.empty()
          : OptionalDouble.of(
              slo.figure() == Slo.Figure.QPS
                  ? requests.ok() / phase.seconds()
                  : 100.0 * requests.failed() / all);
    }
    // a phase that is too short for the percentile meets the target if its slowest request does
    return StorageFigure.supported(requests, slo.figure())
        .or(
            () ->
                Optional.ofNullable(requests.responseMs().get(Slo.Figure.MAX)).filter(slo::isMetBy))
        .or(() -> missedByLowerPercentile(slo, requests))
        .stream()
        .mapToDouble(Double::doubleValue)
        .findFirst();
  }

  /** A phase stores no histogram, but any lower percentile bounds the target's from below. */
  private static Optional<Double> missedByLowerPercentile(Slo slo, Requests requests) {
    return PERCENTILES.stream()
        .limit(Math.max(0, PERCENTILES.indexOf(slo.figure())))
        .flatMap(lower -> StorageFigure.supported(requests, lower).stream())
        .filter(ms -> !slo.isMetBy(ms))
        .max(Comparator.naturalOrder());
  }

  public static boolean appliesTo(Kind kind) {
    return PHASES.containsKey(kind);
  }
}
