package org.etcdbench.core.driver.http2;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Reconnect backoff that grows by 50% from 100 ms to at most 1 s. Jitter of 20% keeps channels that
 * failed together from reconnecting together.
 */
final class ReconnectBackoff {
  private static final double FIRST_NS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final double MAX_NS = TimeUnit.SECONDS.toNanos(1);
  private static final double GROWTH = 1.5;
  private static final double JITTER = 0.2;

  private final SplittableRandom random;
  private double meanNs = FIRST_NS;

  ReconnectBackoff(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** The initial delay with jitter, regardless of earlier attempts. */
  long shortestNs() {
    return jittered(FIRST_NS);
  }

  private long jittered(double mean) {
    return (long) (mean * (1 - JITTER + 2 * JITTER * random.nextDouble()));
  }

  long nextNs() {
    long next = jittered(meanNs);
    // Cap the delay at one second including jitter.
    meanNs = Math.min(meanNs * GROWTH, MAX_NS / (1 + JITTER));
    return next;
  }

  /** Resets the backoff after a working connection. */
  void reset() {
    meanNs = FIRST_NS;
  }
}
