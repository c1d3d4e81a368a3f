package org.etcdbench.core.run.steady;

/**
 * The third stage of steady-state detection: tests the whole trimmed recording for drift.
 *
 * <p>This catches plateaus that pass {@link SteadyGate} and slow drift that passes MSER-5. A
 * repeating sawtooth passes; a growing database that slows down does not. The inputs are medians of
 * up to 720 bins, normally 5 s wide.
 */
final class SteadyVerify {
  private SteadyVerify() {}

  /**
   * Checks a recording, or what {@link Mser5} left of it.
   *
   * @param tolerance above 0, below 1
   */
  static Finding check(SteadySeries remainder, double tolerance) {
    DriftRule.checkTolerance(tolerance);
    int seconds = remainder.seconds();
    return seconds < DriftRule.MIN_SECONDS
        ? new Finding(
            false,
            seconds
                + " s is too short to check for a steady state; the minimum is "
                + DriftRule.MIN_SECONDS
                + " s")
        : DriftRule.check(remainder, tolerance);
  }
}
