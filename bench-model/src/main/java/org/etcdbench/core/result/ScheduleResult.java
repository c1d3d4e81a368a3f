package org.etcdbench.core.result;

import static com.google.common.base.Preconditions.checkArgument;
import static org.etcdbench.core.util.Units.NS_PER_S;

import org.jspecify.annotations.Nullable;

/**
 * Counts of the requests that an open load scheduled within a measurement window.
 *
 * @param due requests whose intended start is in the window
 * @param sent requests sent before the window closed
 * @param endedLate requests that completed after the window closed, including errors
 * @param okLate requests that succeeded after the window closed
 * @param waited requests delayed by {@code max-in-flight}
 * @param mostBacklog peak number of requests that were due but not yet sent
 * @param okBehind the part of {@code okLate} by which the load had fallen behind; 0 if it kept up,
 *     and null in older results
 * @param fellBehind whether the load was not served at its rate; null in older results
 * @param finalBacklog null unless the load was served until a backlog formed near the end; {@code
 *     fellBehind} is then false if other evidence shows a passing disturbance
 */
public record ScheduleResult(
    long due,
    long sent,
    long endedLate,
    long okLate,
    long waited,
    long mostBacklog,
    @Nullable Long okBehind,
    @Nullable Boolean fellBehind,
    @Nullable FinalBacklog finalBacklog) {

  public ScheduleResult {
    checkArgument(
        sent >= 0 && sent <= due && okLate >= 0 && okLate <= endedLate,
        "sent must be 0..%s and okLate 0..%s, got: %s, %s",
        due,
        endedLate,
        sent,
        okLate);
    checkArgument(
        okBehind == null || (okBehind >= 0 && okBehind <= okLate),
        "okBehind must be 0..%s, got: %s",
        okLate,
        okBehind);
    if (waited < 0 || mostBacklog < 0) {
      throw new IllegalArgumentException(
          "waited and mostBacklog must be >= 0, got: " + waited + ", " + mostBacklog);
    }
  }

  /** Returns the successes that the throughput leaves out; in older results, all late ones. */
  public long okExcluded() {
    return okBehind == null ? okLate : okBehind;
  }

  /** Returns a copy without the first requests, assuming they were sent within the window. */
  public ScheduleResult without(long first) {
    long left = Math.max(0, due - first);
    return new ScheduleResult(
        left,
        Math.min(left, Math.max(0, sent - first)),
        endedLate,
        okLate,
        waited,
        mostBacklog,
        okBehind,
        fellBehind,
        finalBacklog);
  }

  /** Returns a copy that records whether, and how far, the load fell behind. */
  public ScheduleResult withShortfall(
      long okBehind, boolean fellBehind, @Nullable FinalBacklog finalBacklog) {
    return new ScheduleResult(
        due, sent, endedLate, okLate, waited, mostBacklog, okBehind, fellBehind, finalBacklog);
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
