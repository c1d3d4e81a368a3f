package org.etcdbench.core.driver.truth;

import java.time.Duration;

/**
 * Decides when and how to respond to each request. Called by one thread, in request order. Programs
 * may be stateful, so instances must not be reused.
 *
 * @see Programs
 */
@FunctionalInterface
public interface Program {

  /** Chooses the reply to a request and its due time. */
  Step step(Arrival arrival);

  /**
   * Adds a stall that holds responses due in {@code [from, from + length)} until it ends.
   *
   * @param from relative to the first request; not negative
   * @param length must be positive
   */
  default Program stalled(Duration from, Duration length) {
    return new Stalled(this, from, length);
  }

  /**
   * Counts delays from the client's send time, a big-endian {@code Time.nanoTime()} reading from
   * this JVM in the key's first 8 bytes. Requests without one fail with INTERNAL.
   */
  default Program fromSend() {
    return new FromSend(this);
  }
}
