package org.etcdbench.core.load.coordination;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.etcdbench.core.time.Time;

/**
 * Waits for lease revocations, even when interrupted. The total wait is bounded, because leases
 * expire anyway.
 */
final class LeaseCleanup {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** The shorter timeout that applies after an interrupt. */
  private static final Duration INTERRUPTED_TIMEOUT = Duration.ofSeconds(5);

  private final Time time;
  private long leftNs = TIMEOUT.toNanos();

  LeaseCleanup(Time time) {
    this.time = time;
  }

  synchronized void await(CompletableFuture<Void> done) {
    boolean interrupted = false;
    boolean waits = true;
    while (waits) {
      long fromNs = time.nanoTime();
      try {
        done.get(leftNs, TimeUnit.NANOSECONDS);
        waits = false;
      } catch (InterruptedException e) {
        interrupted = true;
        leftNs = Math.min(leftNs, INTERRUPTED_TIMEOUT.toNanos());
      } catch (ExecutionException | TimeoutException e) {
        waits = false;
      } finally {
        leftNs = Math.max(0, leftNs - (time.nanoTime() - fromNs));
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
