package org.etcdbench.core.coordination;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.time.Time;

/**
 * The leases of one connection's clients: each has one for as long as it needs it, and leaves it to
 * the next. Safe for use by several threads.
 */
// nobody waits to hear more of a lease that is given up, or only held on to
@SuppressWarnings("FutureReturnValueIgnored")
final class Sessions {
  private final Coordinator coordinator;
  private final Time time;
  private final long ttlSeconds;
  private final Deque<Long> free = new ArrayDeque<>();

  /** When each was renewed last, or granted. */
  private final Map<Long, Long> renewedNs = new HashMap<>();

  Sessions(Coordinator coordinator, Time time, long ttlSeconds) {
    this.coordinator = coordinator;
    this.time = time;
    this.ttlSeconds = ttlSeconds;
  }

  /** Has a first lease granted, and sees whether it lasts as long as it is to. */
  CompletableFuture<Void> begin() {
    return coordinator
        .grant(ttlSeconds)
        .thenAccept(
            lease -> {
              giveBack(granted(lease), true);
              if (lease.ttlSeconds() != ttlSeconds) {
                throw new IllegalStateException(
                    "the cluster's minimum lease TTL is "
                        + lease.ttlSeconds()
                        + " s (1.5 times its election timeout), but ttl is "
                        + ttlSeconds
                        + "s");
              }
            });
  }

  /** Does something with a lease that nobody else uses meanwhile. */
  <T> CompletableFuture<T> use(LongFunction<CompletableFuture<T>> work) {
    return take()
        .thenCompose(
            lease ->
                work.apply(lease)
                    .whenComplete((done, failure) -> giveBack(lease, failure == null)));
  }

  private CompletableFuture<Long> take() {
    Long lease;
    synchronized (this) {
      lease = free.poll();
    }
    return lease != null
        ? CompletableFuture.completedFuture(lease)
        : coordinator.grant(ttlSeconds).thenApply(this::granted);
  }

  private synchronized long granted(Coordinator.Granted lease) {
    renewedNs.put(lease.id(), time.nanoTime());
    return lease.id();
  }

  /** Nobody knows what is left of a failed call: the lease takes it along. */
  private void giveBack(long lease, boolean good) {
    synchronized (this) {
      if (good) {
        free.push(lease);
        return;
      }
      renewedNs.remove(lease);
    }
    coordinator.revoke(lease);
  }

  /** A lease was renewed. */
  synchronized void renewed(long lease) {
    renewedNs.computeIfPresent(lease, (known, atNs) -> time.nanoTime());
  }

  /** Renews those that have not been for so long; of one that fails, its user hears by himself. */
  void renew(long olderThanNs) {
    long nowNs = time.nanoTime();
    List<Long> old = new ArrayList<>();
    synchronized (this) {
      renewedNs.forEach(
          (lease, atNs) -> {
            if (nowNs - atNs > olderThanNs) {
              old.add(lease);
            }
          });
    }
    for (long lease : old) {
      coordinator.keepAlive(lease).thenRun(() -> renewed(lease));
    }
  }

  /** All leases that there are, which will not be renewed any more. */
  synchronized List<Long> end() {
    List<Long> all = List.copyOf(renewedNs.keySet());
    renewedNs.clear();
    free.clear();
    return all;
  }
}
