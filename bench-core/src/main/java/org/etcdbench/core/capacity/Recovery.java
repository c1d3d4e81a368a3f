package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.etcdbench.core.util.Median;

/**
 * Detects when probe latency returns to normal after an overload. A cluster can respond long before
 * it recovers, or stay slow, which would distort the next trial.
 */
final class Recovery {
  /** How long latency must stay normal. */
  static final Duration STEADY = Duration.ofSeconds(5);

  /** The time after which the cluster is reported as not recovered. */
  static final Duration LIMIT = Duration.ofSeconds(60);

  /** The tolerated factor over normal latency, to allow for noise. */
  private static final double TOLERANCE = 1.25;

  private final long usualNs;
  private final Deque<Long> lastNs = new ArrayDeque<>();

  /**
   * Creates a detector.
   *
   * @param usual the probe's median response time before the overload
   */
  Recovery(Duration usual) {
    this.usualNs = usual.toNanos();
  }

  /**
   * Records one second of probing.
   *
   * @param median the median response time in that second
   * @return whether the cluster has recovered
   */
  boolean after(Duration median) {
    lastNs.addLast(median.toNanos());
    if (lastNs.size() > STEADY.toSeconds()) {
      lastNs.removeFirst();
    }
    return lastNs.size() == STEADY.toSeconds() && Median.upper(lastNs) <= usualNs * TOLERANCE;
  }
}
