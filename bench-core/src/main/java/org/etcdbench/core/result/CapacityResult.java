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
 * @param scenario the test, at the rate that holds, or else the last that was tried
 * @param search number of the search, from 1: each began anew, on fresh members if they are managed
 * @param targets what was to be held
 * @param atLeastPerSec the one rate that was asked for; null if the highest was searched, see
 *     {@link #asked}
 * @param holdsPerSec the highest rate that holds; null if none does, see {@link #holds}
 * @param failsPerSec the lowest that fails; null if none does, see {@link #fails}
 * @param narrow whether the capacity is known as precisely as was asked
 * @param end why it ended
 * @param why the same as a sentence; empty where it came to its end
 * @param trials in their order
 * @param estimate the capacity with its interval; null if no limit was found, and in older results,
 *     see {@link #estimated}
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

  /** A result without a fitted estimate. */
  public CapacityResult(
      Scenario scenario,
      int search,
      List<Slo> targets,
      @Nullable Double atLeastPerSec,
      @Nullable Double holdsPerSec,
      @Nullable Double failsPerSec,
      boolean narrow,
      End end,
      String why,
      List<CapacityTrial> trials) {
    this(
        scenario,
        search,
        targets,
        atLeastPerSec,
        holdsPerSec,
        failsPerSec,
        narrow,
        end,
        why,
        trials,
        null);
  }

  /** Why a search ended. */
  public enum End {
    /** It knew the answer, or its time was over. */
    COMPLETE,
    /** It may not try more, and that holds. */
    HIGHEST_ALLOWED,
    /** The load generator cannot send more. */
    GENERATOR,
    /** After an overload the cluster stayed slower than before. */
    NOT_RECOVERED,
    /** Other clients of an existing cluster had to wait. */
    OTHERS_WAITED,
    /** The user stopped it. */
    INTERRUPTED,
    /** The cluster, or something else, failed. */
    FAILED
  }

  /** The one rate that was asked for, in requests per second; empty if the highest was searched. */
  public Optional<Double> asked() {
    return Optional.ofNullable(atLeastPerSec);
  }

  /** The highest rate that holds, in requests per second; empty if none does. */
  public Optional<Double> holds() {
    return Optional.ofNullable(holdsPerSec);
  }

  /** The lowest rate that fails, in requests per second; empty if none does. */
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

  /** Whether the rate that was asked for holds; undecided too if none was. */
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

  /** For how long a rate was held, over all its trials that did not overload, in seconds. */
  public double heldSeconds(double perSec) {
    return trialsAt(perSec).stream()
        .filter(trial -> !trial.overloaded() && trial.exclusion().isEmpty())
        .collect(Collectors.summingDouble(CapacityTrial::seconds));
  }
}
