package org.etcdbench.cluster.relay;

import java.util.SplittableRandom;
import org.etcdbench.core.scenario.PeerDelay;

/**
 * Computes how long to delay data: half the round trip in each direction, minus the typical timer
 * lateness. Not thread-safe.
 */
final class DelayCalculator {
  /** The bandwidth of a 1 Gbit/s link. */
  private static final double BYTES_PER_NS = 0.125;

  private static final long MIN_BYTES = 256 << 10;

  private final long oneWayNs;
  private final long jitterNs;
  private final SplittableRandom random = new SplittableRandom(1);
  private final TimerLateness lateness = new TimerLateness();

  DelayCalculator(PeerDelay delay) {
    this.oneWayNs = delay.roundTrip().toNanos() / 2;
    this.jitterNs = delay.jitter().toNanos() / 2;
  }

  /** Returns the target delivery time, including jitter, of a chunk read at this time. */
  long dueNs(long readNs) {
    return readNs + oneWayNs + (jitterNs == 0 ? 0 : random.nextLong(jitterNs + 1));
  }

  /**
   * Returns how early to set the timer. Capped at half the one-way delay, so that a timer always
   * releases each chunk and provides a new lateness sample.
   */
  long earlyNs() {
    return Math.min(lateness.medianNs(), oneWayNs / 2);
  }

  /** Records how long after its scheduled release a chunk was written. */
  void recordLateness(long lateNs) {
    lateness.add(lateNs);
  }

  /** Returns the limit on bytes in flight in one direction. */
  long maxBytes() {
    return Math.max(MIN_BYTES, Math.round((oneWayNs + jitterNs) * BYTES_PER_NS));
  }
}
