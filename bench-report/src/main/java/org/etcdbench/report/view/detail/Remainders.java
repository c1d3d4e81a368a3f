package org.etcdbench.report.view.detail;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.etcdbench.core.result.SeriesPoint;

/**
 * Recognizes the remainder after a window's last full second, which is too short for a meaningful
 * rate or p99. Must see each point of one run.
 */
final class Remainders {
  /** A shorter slice is only the remainder at the end of a measurement window. */
  private static final Duration MIN_SLICE = Duration.ofMillis(500);

  private final Map<String, Instant> last = new HashMap<>();

  /** Whether the point is not before the last one of its source. */
  boolean follows(SeriesPoint point) {
    return !point.at().isBefore(last.getOrDefault(point.source(), point.at()));
  }

  /** Takes the next point, and returns false if it is a remainder. */
  boolean isWhole(SeriesPoint point) {
    Instant before = last.put(point.source(), point.at());
    return before == null || !point.at().isBefore(before.plus(MIN_SLICE));
  }
}
