package org.etcdbench.core.result.log;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The events of all members over time.
 *
 * @param first the time of the earliest etcd line
 * @param last the time of the latest
 * @param step the length of an interval
 * @param intervals only those with events, in order
 */
public record LogTimeline(Instant first, Instant last, Duration step, List<Interval> intervals) {
  public LogTimeline {
    intervals = List.copyOf(intervals);
  }

  /**
   * The events that ended in one interval.
   *
   * @param counts only of the events that occurred
   * @param longestExpensive zero if there was no expensive request
   * @param longestOther likewise, of the other slow requests
   * @param longestSync likewise, of slow WAL syncs
   * @param bytes of all slow requests
   */
  public record Interval(
      Instant from,
      Map<LogCount, Long> counts,
      Duration longestExpensive,
      Duration longestOther,
      Duration longestSync,
      long bytes) {
    public Interval {
      counts = Map.copyOf(counts);
    }

    /** How many events of this kind it has. */
    public long count(LogCount kind) {
      return counts.getOrDefault(kind, 0L);
    }
  }
}
