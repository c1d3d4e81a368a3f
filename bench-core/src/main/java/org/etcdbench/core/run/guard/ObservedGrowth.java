package org.etcdbench.core.run.guard;

import java.time.Duration;
import org.etcdbench.core.observe.Room;
import org.jspecify.annotations.Nullable;

/** Predicts database growth from the fastest growth so far, for writes of unknown size. */
final class ObservedGrowth {
  /** The reported size changes once per commit, however often it is read. */
  private static final Duration COMMIT_INTERVAL = Duration.ofMillis(100);

  private @Nullable Room previous;
  private double peakBytesPerNs;

  void record(Room room) {
    if (previous != null) {
      long grownBytes = previous.freeBytes() - room.freeBytes();
      long elapsedNs = Math.max(COMMIT_INTERVAL.toNanos(), room.askedNs() - previous.askedNs());
      peakBytesPerNs = Math.max(peakBytesPerNs, (double) grownBytes / elapsedNs);
    }
    previous = room;
  }

  double bytesWithin(Duration period) {
    return peakBytesPerNs * period.toNanos();
  }
}
