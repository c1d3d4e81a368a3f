package org.etcdbench.core.time;

import java.time.Duration;
import java.time.Instant;

/**
 * A source of time and sleeping. Implementations are thread-safe, and {@link #sleep} must advance
 * {@link #nanoTime} by at least the requested duration.
 */
public interface Time {

  /** The system clock. */
  Time SYSTEM = new SystemTime();

  /** A monotonic reading in nanoseconds; only differences mean anything. */
  long nanoTime();

  /** The wall clock, for naming and dating things; never for durations. */
  Instant now();

  /**
   * Sleeps for at least the given duration.
   *
   * @throws InterruptedException if the thread is interrupted before or while it waits
   */
  void sleep(Duration duration) throws InterruptedException;

  /**
   * Sleeps as precisely as possible until {@link #nanoTime} reaches {@code atNs}. Returns
   * immediately if that time has passed.
   *
   * @throws InterruptedException if the thread is interrupted before or while it waits
   */
  void sleepUntil(long atNs) throws InterruptedException;
}
