package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;
import org.etcdbench.core.result.derived.RequestKind;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.util.Median;

/**
 * One event of a script, over all runs that reached it.
 *
 * @param runs its step in each run; at least one
 */
public record DisturbedEvent(List<DisturbStep> runs) {

  public DisturbedEvent {
    runs = List.copyOf(runs);
  }

  /** Groups the steps of all runs by their database and their position in the script. */
  public static List<DisturbedEvent> of(List<DisturbStep> steps) {
    record Place(Optional<Database> database, int number) {}
    Map<Place, Integer> countsByRun = new HashMap<>();
    Map<Place, List<DisturbStep>> byPosition = new LinkedHashMap<>();
    for (DisturbStep step : steps) {
      Optional<Database> database = Optional.ofNullable(step.database());
      int position = countsByRun.merge(new Place(database, step.runNumber()), 1, Integer::sum);
      byPosition.computeIfAbsent(new Place(database, position), key -> new ArrayList<>()).add(step);
    }
    return byPosition.values().stream().map(DisturbedEvent::new).toList();
  }

  /** The step of the first run. */
  public DisturbStep first() {
    return runs.get(0);
  }

  /** Whether the event failed in any run. */
  public boolean failed() {
    return runs.stream().anyMatch(step -> step.failed().isPresent());
  }

  /** Whether every run was compared with its undisturbed variation. */
  public boolean checked() {
    return runs.stream().allMatch(step -> conclusion(step).isPresent());
  }

  /** The number of runs with this conclusion. */
  public int count(Conclusion conclusion) {
    return (int)
        runs.stream().filter(step -> conclusion(step).equals(Optional.of(conclusion))).count();
  }

  /** Whether more than half of the runs have this conclusion. */
  public boolean mostly(Conclusion conclusion) {
    return 2 * count(conclusion) > runs.size();
  }

  private static Optional<Conclusion> conclusion(DisturbStep step) {
    return step.impacts().stream()
        .flatMap(impact -> impact.checked().stream())
        .map(StepEffect::conclusion)
        .min(Comparator.naturalOrder());
  }

  /** Whether a figure is attributed to the event in more than half of the runs. */
  public boolean caused(Figure figure) {
    return 2
            * runs.stream()
                .filter(
                    step -> step.impacts().stream().anyMatch(impact -> attributed(impact, figure)))
                .count()
        > runs.size();
  }

  private static boolean attributed(RequestImpact impact, Figure figure) {
    return impact.checked().filter(effect -> effect.check(figure).attributed()).isPresent();
  }

  /** Returns a copy that has only the requests of one kind. */
  public DisturbedEvent only(RequestKind kind) {
    return new DisturbedEvent(
        runs.stream()
            .map(
                step ->
                    step.withImpacts(
                        step.impacts().stream()
                            .filter(impact -> RequestKind.of(impact).equals(kind))
                            .toList()))
            .toList());
  }

  /**
   * The range of a figure over the runs; empty if there were no requests, or the figure was not
   * measured. Errors are summed over operations, and times are those of the worst operation. If a
   * run attributes the figure to the event for some operations, only those count.
   */
  public Optional<Range> range(Figure figure) {
    return Range.of(
        runs.stream()
            .filter(step -> !step.impacts().isEmpty() && !onlyProbed(step))
            .filter(step -> figure != Figure.GAP_MS || hasGap(step))
            .mapToDouble(step -> value(step, figure)));
  }

  /**
   * Whether in any run a quorum served while the clients of an operation were not connected to it.
   * An unavailability is then a lower bound.
   */
  public boolean unmeasured() {
    return runs.stream().anyMatch(DisturbedEvent::unmeasured);
  }

  private static boolean unmeasured(DisturbStep step) {
    return step.impacts().stream().anyMatch(impact -> impact.unmeasuredSeconds() != null);
  }

  /** An effect can rest on requests just before the step's recorded time. */
  private static boolean onlyProbed(DisturbStep step) {
    return step.probeReads() != null
        && step.impacts().stream().allMatch(impact -> impact.requests() == 0)
        && !conclusion(step).equals(Optional.of(Conclusion.EFFECT));
  }

  /** A lower bound within the usual variation says nothing. */
  private static boolean hasGap(DisturbStep step) {
    return !unmeasured(step)
        || step.impacts().stream()
            .anyMatch(
                impact ->
                    (impact.checked().isEmpty() && !MeasuredGaps.saysNothing(impact))
                        || attributed(impact, Figure.GAP_MS));
  }

  private static double value(DisturbStep step, Figure figure) {
    boolean any = step.impacts().stream().anyMatch(impact -> attributed(impact, figure));
    DoubleStream values =
        step.impacts().stream()
            .filter(impact -> !any || attributed(impact, figure))
            .mapToDouble(impact -> value(impact, figure));
    return figure == Figure.ERRORS ? values.sum() : values.max().orElseThrow();
  }

  private static double value(RequestImpact impact, Figure figure) {
    return impact
        .checked()
        .map(effect -> effect.check(figure).value())
        .orElseGet(
            () ->
                switch (figure) {
                  case GAP_MS -> impact.gapMs();
                  case ERRORS -> (double) impact.failed();
                  case LONGEST_MS -> impact.longestMs();
                  case MEDIAN_MS -> Double.NaN;
                });
  }

  /** The recovery time of the slowest operation; infinite for a run that did not recover. */
  public Optional<Range> recoverySeconds() {
    return Range.of(
        runs.stream()
            .flatMapToDouble(
                step ->
                    step.impacts().stream()
                        .mapToDouble(impact -> impact.recovery().orElse(Double.POSITIVE_INFINITY))
                        .max()
                        .stream()));
  }

  /** The median and the extremes of a figure over the runs. */
  public record Range(double median, double min, double max) {

    /** Summarizes the values; empty if there are none. */
    public static Optional<Range> of(DoubleStream values) {
      double[] ascending = values.sorted().toArray();
      int count = ascending.length;
      return count == 0
          ? Optional.empty()
          : Optional.of(new Range(Median.of(ascending), ascending[0], ascending[count - 1]));
    }
  }
}
