package org.etcdbench.core.result;

import static com.google.common.base.Preconditions.checkArgument;
import static org.etcdbench.core.internal.Units.NS_PER_S;

/**
 * Counts of the requests that an open load scheduled within a measurement window.
 *
 * @param due requests whose intended start is in the window
 * @param sent requests sent before the window closed
 * @param endedLate requests that completed after the window closed, including errors
 * @param okLate requests that succeeded after the window closed
 * @param waited requests delayed by {@code max-in-flight}
 * @param mostBacklog peak number of requests that were due but not yet sent
 */
public record ScheduleResult(
    long due, long sent, long endedLate, long okLate, long waited, long mostBacklog) {

  public ScheduleResult {
    checkArgument(
        sent >= 0 && sent <= due && okLate >= 0 && okLate <= endedLate,
        "sent must be 0..%s and okLate 0..%s, got: %s, %s",
        due,
        endedLate,
        sent,
        okLate);
    if (waited < 0 || mostBacklog < 0) {
      throw new IllegalArgumentException(
          "waited and mostBacklog must be >= 0, got: " + waited + ", " + mostBacklog);
    }
  }

  /** Returns a copy without the first requests, assuming they were sent within the window. */
  public ScheduleResult without(long first) {
    long left = Math.max(0, due - first);
    return new ScheduleResult(
        left, Math.min(left, Math.max(0, sent - first)), endedLate, okLate, waited, mostBacklog);
  }

  /** Returns the scheduled request rate over a window of the given length. */
  public double offeredPerSec(long windowNs) {
    return windowNs == 0 ? Double.NaN : due / (windowNs / NS_PER_S);
  }

  /** Returns the percentage of due requests sent within the window; NaN if none were due. */
  public double sentPct() {
    return due == 0 ? Double.NaN : 100.0 * sent / due;
  }
}
