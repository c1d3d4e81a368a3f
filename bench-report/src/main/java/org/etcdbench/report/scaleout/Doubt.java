package org.etcdbench.report.scaleout;

import java.util.Optional;
import org.etcdbench.report.scaleout.Forecast.Range;

/**
 * What makes one outcome less certain than the model usually is. It widens the intervals.
 *
 * @param reason why the model may not describe the outcome, as a sentence; empty if it does
 * @param misfitMs the model's error for the measured cluster; 0 if it is within the usual one
 * @param cpuBoundMs the part of a latency that does not wait for slow disks or distant members
 * @param lowFactor that part may be as short as this multiple, at most 1
 * @param highFactor that part may be as long as this multiple, at least 1
 */
record Doubt(
    Optional<String> reason,
    double misfitMs,
    double cpuBoundMs,
    double lowFactor,
    double highFactor) {
  static final Doubt NONE = new Doubt(Optional.empty(), 0, 0, 1, 1);

  /** A misfit that is longer than a latency cannot disappear from it in full. */
  private static final double MAX_MISFIT_SHARE = 0.75;

  /** Widens an interval, because the misfit may disappear from the latency, or occur again. */
  Range withMisfit(Range ms) {
    double share = misfitMs / ms.value();
    double below = Math.log1p(-Math.min(MAX_MISFIT_SHARE, share));
    double above = Math.log1p(share);
    return new Range(
        ms.value(),
        ms.value() / Math.exp(Math.hypot(Math.log(ms.value() / ms.low()), below)),
        ms.value() * Math.exp(Math.hypot(Math.log(ms.high() / ms.value()), above)));
  }

  /** Allows for CPUs that are more or less busy after the change than during the measurement. */
  Range withOtherCpuUse(Range ms) {
    double share = Math.min(1, cpuBoundMs / ms.value());
    return new Range(
        ms.value(),
        ms.low() * (1 + share * (lowFactor - 1)),
        ms.high() * (1 + share * (highFactor - 1)));
  }

  /** Whether waits for a CPU can have caused the measured tail. */
  boolean wasBusy() {
    return lowFactor < 1;
  }

  /** Whether a prediction is worth showing: it is reliable, or differs from today despite doubt. */
  boolean allows(Range predictedMs, double currentMs) {
    return reason.isEmpty() || !predictedMs.contains(currentMs);
  }
}
