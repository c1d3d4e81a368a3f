package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * The WAL syncs of one simulated member. Its raft loop takes all the work that is waiting, syncs
 * any new entries together, and does nothing else meanwhile ({@code raftNode.start} in etcd).
 */
final class SimulatedLog {
  private final DiskDistribution disk;
  private final SplittableRandom random;
  private final List<Sync> syncs = new ArrayList<>(List.of(new Sync(0, 0, 0)));

  /** The start of each sync, for searching; any further elements are unused. */
  private double[] startsMs = new double[1];

  private int cursor;

  /** One sync, with the number of the first entry that it writes. */
  record Sync(double startMs, double endMs, int firstEntry) {}

  SimulatedLog(DiskDistribution disk, SplittableRandom random) {
    this.disk = disk;
    this.random = random;
  }

  /** Returns the sync that writes an entry. Entries must arrive in order. */
  Sync append(int entry, double arrivalMs) {
    if (arrivalMs > last().startMs()) {
      double startMs = Math.max(arrivalMs, last().endMs());
      if (syncs.size() == startsMs.length) {
        startsMs = Arrays.copyOf(startsMs, 2 * startsMs.length);
      }
      startsMs[syncs.size()] = startMs;
      syncs.add(new Sync(startMs, startMs + disk.drawMs(random), entry));
    }
    return last();
  }

  Sync last() {
    return syncs.get(syncs.size() - 1);
  }

  /** The time at which the loop takes work that arrives at this time. */
  double takenMs(double atMs) {
    Sync latest = latestStartedBy(atMs);
    return latest.startMs() < atMs ? Math.max(atMs, latest.endMs()) : atMs;
  }

  /** The sync of the entries that the loop takes at this time; empty if it takes none. */
  Optional<Sync> startedAt(double takenMs) {
    Sync latest = latestStartedBy(takenMs);
    return latest.startMs() == takenMs ? Optional.of(latest) : Optional.empty();
  }

  /** The time at which a follower sends a message, which is after any entries taken with it. */
  double sentMs(double atMs) {
    double takenMs = takenMs(atMs);
    Sync latest = latestStartedBy(takenMs);
    return latest.startMs() == takenMs ? latest.endMs() : takenMs;
  }

  /** Tries the previous answer first, because consecutive questions are often about one time. */
  private Sync latestStartedBy(double atMs) {
    if (atMs < startsMs[cursor] || (cursor + 1 < syncs.size() && startsMs[cursor + 1] <= atMs)) {
      int found = Arrays.binarySearch(startsMs, 0, syncs.size(), atMs);
      cursor = found >= 0 ? found : Math.max(0, -found - 2);
    }
    return syncs.get(cursor);
  }
}
