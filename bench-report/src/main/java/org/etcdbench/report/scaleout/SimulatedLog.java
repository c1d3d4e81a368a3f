package org.etcdbench.report.scaleout;

import java.util.ArrayList;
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

  /** Searches from the previous answer, because consecutive questions are about similar times. */
  private Sync latestStartedBy(double atMs) {
    while (cursor + 1 < syncs.size() && syncs.get(cursor + 1).startMs() <= atMs) {
      cursor++;
    }
    while (cursor > 0 && syncs.get(cursor).startMs() > atMs) {
      cursor--;
    }
    return syncs.get(cursor);
  }
}
