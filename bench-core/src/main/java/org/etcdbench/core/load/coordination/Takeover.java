package org.etcdbench.core.load.coordination;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.driver.coordination.Coordinator.Granted;
import org.etcdbench.core.time.Time;

/**
 * Simulates the crash of a lock holder while another client waits. The holder renews its lease once
 * and never releases the lock.
 */
final class Takeover {

  private final Coordinator coordinator;
  private final CoordinationContext context;
  private final Time time;
  private final GrantedLeases granted;

  /** Adds abandoned leases to {@code granted}, in case they outlive the load. */
  Takeover(Coordinator coordinator, CoordinationContext context, GrantedLeases granted) {
    this.coordinator = coordinator;
    this.context = context;
    this.time = context.time();
    this.granted = granted;
  }

  /**
   * Performs one takeover.
   *
   * @param name a lock that no other client uses
   * @param waiter the waiting client's lease
   * @return nanoseconds from the crash until the waiting client acquired the lock
   */
  CompletableFuture<Long> run(String name, long waiter) {
    return coordinator
        .grant(context.ttlSeconds())
        .thenCompose(
            holder -> {
              granted.add(holder.id(), time.nanoTime());
              return coordinator
                  .lock(name, holder.id())
                  .thenCompose(held -> inherit(name, holder, waiter));
            });
  }

  private CompletableFuture<Long> inherit(String name, Granted holder, long waiter) {
    CompletableFuture<Coordinator.Place> inherited = coordinator.lock(name, waiter);
    long renewingNs = time.nanoTime();
    return coordinator
        .keepAlive(holder.id())
        .thenCompose(
            renewed -> {
              long diedNs = time.nanoTime();
              return inherited.thenCompose(
                  held -> {
                    long takenNs = time.nanoTime();
                    check(name, takenNs - renewingNs);
                    return coordinator.unlock(held).thenApply(left -> takenNs - diedNs);
                  });
            });
  }

  private void check(String name, long afterNs) {
    if (afterNs < context.ttl().toNanos()) {
      context
          .broken()
          .add(
              String.format(
                  Locale.ROOT,
                  "%s was granted to another client %.1f s after its holder renewed a lease"
                      + " with a TTL of %d s",
                  name,
                  afterNs / NS_PER_S,
                  context.ttlSeconds()));
    }
  }
}
