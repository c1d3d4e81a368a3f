package org.etcdbench.report.scaleout;

import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The database of one simulated member. A timer commits it if it has changed, and that blocks
 * applies and reads ({@code backend.run} in etcd).
 */
final class SimulatedDatabase {
  /** The default of etcd's {@code --backend-batch-interval}. */
  private static final double BATCH_INTERVAL_MS = 100;

  private final DiskDistribution disk;
  private final SplittableRandom random;

  /** The end of each commit, by its start. */
  private final NavigableMap<Double, Double> commitsMs = new TreeMap<>();

  private double committedMs;
  private double timerMs;
  private boolean changed;

  SimulatedDatabase(DiskDistribution disk, SplittableRandom random) {
    this.disk = disk;
    this.random = random;
  }

  /** Returns the time at which an entry is applied. Entries must arrive in order. */
  double apply(double arrivalMs) {
    while (timerMs < arrivalMs) {
      if (changed) {
        committedMs = timerMs + disk.drawMs(random);
        commitsMs.put(timerMs, committedMs);
        changed = false;
      }
      // the jitter keeps evenly spaced writes from locking to the commits
      timerMs = Math.max(timerMs, committedMs) + BATCH_INTERVAL_MS + random.nextDouble();
    }
    changed = true;
    return Math.max(arrivalMs, committedMs);
  }

  /** The time at which a read is served. Call once all entries are applied. */
  double readMs(double arrivalMs) {
    Map.Entry<Double, Double> commit = commitsMs.lowerEntry(arrivalMs);
    return commit == null ? arrivalMs : Math.max(arrivalMs, commit.getValue());
  }

  /** The end of the latest commit. */
  double committedMs() {
    return committedMs;
  }
}
