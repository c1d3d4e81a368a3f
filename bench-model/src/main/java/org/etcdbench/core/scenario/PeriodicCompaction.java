package org.etcdbench.core.scenario;

import java.time.Duration;
import org.etcdbench.core.util.Require;

/**
 * Compactions of the history of all keys, which accompany a load.
 *
 * @param interval the pause before each compaction
 * @param keptRevisions how many of the latest revisions each compaction keeps
 */
public record PeriodicCompaction(Duration interval, long keptRevisions) {
  /** etcd pauses this long after each batch of a compaction. */
  public static final Duration SHORTEST_INTERVAL = Duration.ofMillis(10);

  public PeriodicCompaction {
    if (interval.compareTo(SHORTEST_INTERVAL) < 0 || interval.compareTo(Durations.LONGEST) > 0) {
      throw new IllegalArgumentException(
          "compact-interval must be between "
              + Durations.format(SHORTEST_INTERVAL)
              + " and "
              + Durations.format(Durations.LONGEST)
              + ", got: "
              + Durations.format(interval));
    }
    Require.atLeast("compact-keep", keptRevisions, 0);
  }
}
