package org.etcdbench.core.run.steady;

import java.time.Duration;

/**
 * The first stage of steady-state detection: decides when the warm-up has settled.
 *
 * <p>The drift test must pass for two windows, ending now and 5 s ago. For throughput and mean
 * response time, both |Theil-Sen slope| · window and the difference between the medians of the two
 * halves must be within tolerance × median. For the error rate, the tolerance is absolute. The
 * inputs are 5 s medians, with narrower bins for windows under a minute.
 *
 * <p>Short windows are unreliable. At 10 s with 3% noise, many checks fail by chance and a slow
 * warm-up can pass. Prefer the default if time allows.
 *
 * @param window 10 s to 1 h, in whole seconds
 * @param tolerance above 0, below 1
 */
public record SteadyGate(Duration window, double tolerance) {
  private static final Duration MAX_WINDOW = Duration.ofHours(1);

  /** The time between consecutive checks. */
  public static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

  /** A one-minute window with a 5% tolerance. */
  public static final SteadyGate DEFAULT = new SteadyGate(Duration.ofSeconds(60), 0.05);

  public SteadyGate {
    if (window.toSeconds() < DriftRule.MIN_SECONDS
        || window.compareTo(MAX_WINDOW) > 0
        || !window.equals(Duration.ofSeconds(window.toSeconds()))) {
      throw new IllegalArgumentException(
          "window must be 10s..3600s in whole seconds, got: " + window.toMillis() + "ms");
    }
    DriftRule.checkTolerance(tolerance);
  }

  /** Returns the minimum number of seconds needed to pass. */
  public int minSeconds() {
    return windowSeconds() + intervalSeconds();
  }

  private int windowSeconds() {
    return (int) window.toSeconds();
  }

  private static int intervalSeconds() {
    return (int) CHECK_INTERVAL.toSeconds();
  }

  /**
   * Checks the most recent data. Call once every {@link #CHECK_INTERVAL}.
   *
   * @param soFar all whole seconds since the load began
   */
  public Finding check(SteadySeries soFar) {
    int now = soFar.seconds();
    if (now < minSeconds()) {
      return new Finding(
          false, "only " + now + " s of the required " + minSeconds() + " s have been recorded");
    }
    Finding earlier = endingAt(soFar, now - intervalSeconds());
    Finding latest = endingAt(soFar, now);
    if (!latest.passed()) {
      return latest;
    }
    return earlier.passed()
        ? latest
        : new Finding(
            false,
            "two consecutive checks must pass, but the check 5 s earlier failed: "
                + earlier.evidence());
  }

  private Finding endingAt(SteadySeries soFar, int end) {
    return DriftRule.check(soFar.slice(end - windowSeconds(), end), tolerance);
  }
}
