package org.etcdbench.core.time;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/** The only class that reads the system clock or sleeps. */
final class SystemTime implements Time {

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Instant now() {
    return Instant.now();
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    Thread.sleep(duration.toMillis(), duration.toNanosPart() % 1_000_000);
  }

  /**
   * Parks, which is accurate to tens of microseconds on Linux; Thread.sleep rounds to milliseconds.
   */
  @Override
  public void sleepUntil(long atNs) throws InterruptedException {
    // Check first, so that a caller that is always behind schedule still sees interrupts.
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    long leftNs = atNs - nanoTime();
    while (leftNs > 0) {
      LockSupport.parkNanos(this, leftNs);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      leftNs = atNs - nanoTime();
    }
  }
}
