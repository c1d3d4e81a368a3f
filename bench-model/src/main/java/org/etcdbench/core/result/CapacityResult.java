package org.etcdbench.core.result;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.jspecify.annotations.Nullable;

/**
 * The result of a capacity search for one test and cluster size.
 *
 * @param scenario the test at the passing rate, or at the last rate tried if none passed
 * @param search the 1-based number of this independent search; managed members start fresh for each
 * @param targets the objectives that a rate must meet
 * @param atLeastPerSec the single rate to check; null when searching for the maximum
 * @param holdsPerSec the highest passing rate, or null
 * @param failsPerSec the lowest failing rate, or null
 * @param narrow whether the requested precision was reached
 * @param end why the search ended
 * @param why a sentence explaining an early end, or rates that could not be tested; otherwise empty
 * @param trials the trials in execution order
 * @param estimate the capacity with its interval; null if no limit was found, and in older results
 */
public record CapacityResult(
    Scenario scenario,
    int search,
    List<Slo> targets,
    @Nullable Double atLeastPerSec,
    @Nullable Double holdsPerSec,
    @Nullable Double failsPerSec,
    boolean narrow,
    End end,
    String why,
    List<CapacityTrial> trials,
    @Nullable CapacityEstimate estimate) {
  /** Load varies, and so does a cluster from one start to the next, so a plan leaves headroom. */
  private static final double PLANNING_SHARE = 0.8;

  public CapacityResult {
    Objects.requireNonNull(scenario, "scenario is null");
    Objects.requireNonNull(end, "end is null");
    Objects.requireNonNull(why, "why is null");
    targets = List.copyOf(targets);
    trials = List.copyOf(trials);
  }

  /** Why a search ended. */
  public enum End {
    /** The search found the answer or reached its time limit. */
    COMPLETE,
    /** The highest allowed rate passed. */
    HIGHEST_ALLOWED,
    /** The load generator cannot send more. */
    GENERATOR,
    /** After an overload the cluster stayed slower than before. */
    NOT_RECOVERED,
    /** The load delayed other clients of an existing cluster. */
    OTHERS_WAITED,
    /** The user stopped the search. */
    INTERRUPTED,
    /** An error, such as a cluster failure, stopped the search. */
    FAILED
  }

  /** Returns the rate to check, in requests per second; empty for a full search. */
  public Optional<Double> asked() {
    return Optional.ofNullable(atLeastPerSec);
  }

  /** Returns the highest passing rate in requests per second, if any. */
  public Optional<Double> holds() {
    return Optional.ofNullable(holdsPerSec);
  }

  /** Returns the lowest failing rate in requests per second, if any. */
  public Optional<Double> fails() {
    return Optional.ofNullable(failsPerSec);
  }

  /**
   * The capacity with its interval; empty if no limit was found, or one rate was checked. Without a
   * fitted estimate, it is the geometric mean of the rates that passed and failed.
   */
  public Optional<CapacityEstimate> estimated() {
    if (estimate != null || atLeastPerSec != null) {
      return Optional.ofNullable(estimate);
    }
    if (holdsPerSec == null
        || failsPerSec == null
        || holdsPerSec <= 0
        || failsPerSec < holdsPerSec) {
      return Optional.empty();
    }
    double middle = CapacityEstimate.round(Math.sqrt(holdsPerSec * failsPerSec));
    return Optional.of(
        new CapacityEstimate(
            Math.min(failsPerSec, Math.max(holdsPerSec, middle)), holdsPerSec, failsPerSec));
  }

  /**
   * A rate that is safe to plan with, in requests per second: 80% of the interval's lower end or of
   * the highest passing rate, whichever is lower, rounded down to two digits. Empty if no rate
   * passed, or one rate was checked.
   */
  public Optional<Double> planningPerSec() {
    if (holdsPerSec == null || atLeastPerSec != null) {
      return Optional.empty();
    }
    double low = estimated().map(CapacityEstimate::lowPerSec).orElse(holdsPerSec);
    double perSec = PLANNING_SHARE * Math.min(low, holdsPerSec);
    double unit = Math.max(1, Math.pow(10, Math.floor(Math.log10(perSec)) - 1));
    return Optional.of(Math.max(1, Math.floor(perSec / unit) * unit));
  }

  /** Returns the verdict for the requested rate; undecided if no rate was requested. */
  public TrialVerdict askedVerdict() {
    if (atLeastPerSec == null) {
      return TrialVerdict.UNDECIDED;
    }
    if (holdsPerSec != null && holdsPerSec >= atLeastPerSec) {
      return TrialVerdict.HOLDS;
    }
    return failsPerSec != null && failsPerSec <= atLeastPerSec
        ? TrialVerdict.FAILS
        : TrialVerdict.UNDECIDED;
  }

  /** The trials at a rate. */
  public List<CapacityTrial> trialsAt(double perSec) {
    return trials.stream().filter(trial -> trial.perSec() == perSec).toList();
  }

  /**
   * The passing rate that was held for the longest, in requests per second; empty if none passed.
   */
  public Optional<Double> longestHeld() {
    return trials.stream()
        .map(CapacityTrial::perSec)
        .filter(perSec -> holdsPerSec != null && perSec <= holdsPerSec)
        .filter(
            perSec ->
                perSec.equals(holdsPerSec)
                    || trialsAt(perSec).stream()
                        .allMatch(
                            trial ->
                                trial.verdict() == TrialVerdict.HOLDS
                                    || trial.exclusion().isPresent()))
        .max(
            Comparator.comparingLong((Double perSec) -> Math.round(heldSeconds(perSec)))
                .thenComparing(Comparator.naturalOrder()));
  }

  /** Returns the total duration of a rate's trials, except overloaded and excluded ones. */
  public double heldSeconds(double perSec) {
    return trialsAt(perSec).stream()
        .filter(trial -> !trial.overloaded() && trial.exclusion().isEmpty())
        .collect(Collectors.summingDouble(CapacityTrial::seconds));
  }
}
