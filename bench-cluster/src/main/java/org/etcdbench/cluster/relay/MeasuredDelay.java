package org.etcdbench.cluster.relay;

import java.util.OptionalDouble;
import org.etcdbench.core.scenario.PeerDelay;

/** A histogram of the one-way delays that the relay actually added. Thread-safe. */
final class MeasuredDelay {
  private static final int STEPS_PER_WAY = 1000;
  private static final int WAYS = 8;

  private final double stepNs;
  private final long[] counts = new long[STEPS_PER_WAY * WAYS];
  private long total;

  MeasuredDelay(PeerDelay delay) {
    double longestNs = (delay.roundTrip().toNanos() + delay.jitter().toNanos()) / 2.0;
    this.stepNs = longestNs / STEPS_PER_WAY;
  }

  synchronized void add(long heldNs) {
    counts[(int) Math.min(counts.length - 1, heldNs / stepNs)]++;
    total++;
  }

  /** Returns twice the median one-way delay; empty if no data has passed. */
  synchronized OptionalDouble roundTripNs() {
    long below = 0;
    for (int i = 0; i < counts.length; i++) {
      below += counts[i];
      if (2 * below > total) {
        return OptionalDouble.of(2 * (i + 0.5) * stepNs);
      }
    }
    return OptionalDouble.empty();
  }
}
