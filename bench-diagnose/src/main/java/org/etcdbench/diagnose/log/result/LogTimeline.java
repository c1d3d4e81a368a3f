package org.etcdbench.diagnose.log.result;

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
   * The events that ended in one interval. Each maximum duration is zero without such events.
   *
   * @param counts the non-zero event counts
   * @param longestExpensive the slowest expensive request
   * @param longestOther the slowest other request
   * @param longestSync the slowest WAL sync
   * @param bytes total size of all slow requests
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

    public long count(LogCount kind) {
      return counts.getOrDefault(kind, 0L);
    }
  }
}
