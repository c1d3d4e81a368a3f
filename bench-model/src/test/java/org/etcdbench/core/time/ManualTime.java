package org.etcdbench.core.time;

import java.time.Duration;
import java.time.Instant;

/**
 * A fake clock that moves only through {@link #advance} or sleeping, which returns immediately.
 * Thread-safe.
 *
 * <p>It starts one second before {@code Long.MAX_VALUE}, to expose code that compares readings
 * directly or assumes that they start at 0.
 */
public final class ManualTime implements Time {
  private static final long FIRST_NS = Long.MAX_VALUE - 1_000_000_000L;
  private static final Instant FIRST = Instant.parse("2026-01-31T12:00:00Z");

  private long passedNs;

  /** Advances the clock by a non-negative duration. */
  public synchronized void advance(Duration duration) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException("duration must be >= 0, got: " + duration);
    }
    passedNs += duration.toNanos();
  }

  @Override
  public synchronized long nanoTime() {
    return FIRST_NS + passedNs;
  }

  @Override
  public synchronized Instant now() {
    return FIRST.plusNanos(passedNs);
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    advance(duration);
  }

  @Override
  public void sleepUntil(long atNs) throws InterruptedException {
    sleep(Duration.ofNanos(Math.max(0, atNs - nanoTime())));
  }
}
