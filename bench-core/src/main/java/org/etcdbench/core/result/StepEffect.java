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

  /** The check of one figure. */
  public Check check(Figure figure) {
    return checks.stream().filter(check -> check.figure() == figure).findFirst().orElseThrow();
  }

  /** What the checks show. If operations disagree, the first of these applies to the step. */
  public enum Conclusion {
    /** At least one figure is attributed to the step. */
    EFFECT,
    /** An outage was already in progress when the step started. */
    BEGAN_EARLIER,
    /** The undisturbed variation or a pause of the generator could hide an effect. */
    TOO_NOISY,
    /** The next step followed too soon, or the load was paused. */
    TOO_SHORT,
    /** Every figure is within its limit. */
    NO_EFFECT
  }

  /** What is compared. */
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
   * One figure, in the unit that its name states.
   *
   * @param value after the step
   * @param undisturbed what it reached without a step
   * @param limit what it must exceed
   * @param attributed whether it exceeds the limit, and pauses of the generator do not explain that
   */
  public record Check(
      Figure figure, double value, double undisturbed, double limit, boolean attributed) {}
}
