package org.etcdbench.core.load;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The start of a closed load, in which queues form and nothing is recorded. It lasts until all
 * clients have begun, and as many requests as clients have completed since. Thread-safe.
 */
final class RampUp {
  /** The slowest requests to throttled members take about three times the mean. */
  private static final int SETTLING_ROUNDS = 3;

  private final long requests;
  private final long settlingNs;
  private final AtomicInteger idleClients;
  private final AtomicLong completed = new AtomicLong();
  private volatile boolean over;

  /**
   * Creates the ramp-up of a load that has not started.
   *
   * @param settling the least time that throttled members need; zero for other members
   */
  RampUp(int clients, Duration settling) {
    this.requests = (long) clients * (settling.isZero() ? 1 : SETTLING_ROUNDS);
    this.settlingNs = settling.toNanos();
    this.idleClients = new AtomicInteger(clients);
  }

  void clientBegins() {
    idleClients.decrementAndGet();
  }

  /** Counts a request that completed this long after the start of the load. */
  void completed(long elapsedNs) {
    // Fast clients may complete many requests before the last client begins.
    if (idleClients.get() == 0
        && completed.incrementAndGet() >= requests
        && elapsedNs >= settlingNs) {
      over = true;
    }
  }

  void end() {
    over = true;
  }

  boolean over() {
    return over;
  }

  /** Whether throttled members are still forming their queues. */
  boolean settling() {
    return settlingNs > 0 && !over;
  }
}
