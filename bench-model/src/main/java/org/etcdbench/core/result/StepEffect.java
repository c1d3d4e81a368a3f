package org.etcdbench.core.result;

import java.util.List;
import java.util.Objects;

/**
 * Whether the requests of one operation fared worse after a step than they did while the cluster
 * was undisturbed in the same run.
 *
 * @param windowSeconds how long after the start of the step a delay could be attributed to it
 * @param undisturbedSeconds how much undisturbed load it was compared with
 * @param pausedMs how long the generator was paused in the window
 * @param checks one for each figure
 */
public record StepEffect(
    Conclusion conclusion,
    double windowSeconds,
    double undisturbedSeconds,
    double pausedMs,
    List<Check> checks) {

  public StepEffect {
    Objects.requireNonNull(conclusion, "conclusion is null");
    checks = List.copyOf(checks);
  }

  public Check check(Figure figure) {
    return checks.stream().filter(check -> check.figure() == figure).findFirst().orElseThrow();
  }

  /** The overall outcome. If operations disagree, the earliest constant applies to the step. */
  public enum Conclusion {
    /** At least one figure is attributed to the step. */
    EFFECT,
    /** An outage was already in progress when the step started. */
    BEGAN_EARLIER,
    /** The undisturbed variation or a pause of the generator could hide an effect. */
    TOO_NOISY,
    /**
     * The next step followed too soon, the load was paused, or it had no connection to the quorum.
     */
    TOO_SHORT,
    /** Every figure is within its limit. */
    NO_EFFECT
  }

  /** The figures that are compared. */
  public enum Figure {
    /** The longest time without a success on any member. */
    GAP_MS,
    /** Failed requests, except on members that were already failing. */
    ERRORS,
    /** The longest response time. */
    LONGEST_MS,
    /** The median response time of successful requests. */
    MEDIAN_MS
  }

  /**
   * The comparison of one figure, in the unit that its name states.
   *
   * @param value the value after the step
   * @param undisturbed the value reached without a step
   * @param limit the threshold for an effect
   * @param attributed whether the value exceeds the limit and generator pauses do not explain it
   */
  public record Check(
      Figure figure, double value, double undisturbed, double limit, boolean attributed) {}
}
