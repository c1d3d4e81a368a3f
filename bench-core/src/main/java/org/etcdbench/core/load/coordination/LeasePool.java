package org.etcdbench.core.load.coordination;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.time.Time;

/** A pool of leases for the clients of one connection. Thread-safe. */
// Revocations and background renewals are best effort.
@SuppressWarnings("FutureReturnValueIgnored")
final class LeasePool {
  private final Coordinator coordinator;
  private final Time time;
  private final long ttlSeconds;
  private final Deque<Long> free = new ArrayDeque<>();

  /** The time of the last grant or renewal, by lease ID. */
  private final Map<Long, Long> renewedNs = new HashMap<>();

  LeasePool(Coordinator coordinator, Time time, long ttlSeconds) {
    this.coordinator = coordinator;
    this.time = time;
    this.ttlSeconds = ttlSeconds;
  }

  /** Grants the first lease and checks that the cluster accepts the requested TTL. */
  CompletableFuture<Void> begin() {
    return coordinator
        .grant(ttlSeconds)
        .thenAccept(
            lease -> {
              release(granted(lease), true);
              if (lease.ttlSeconds() != ttlSeconds) {
                throw new IllegalStateException(
                    "the cluster's minimum lease TTL is "
                        + lease.ttlSeconds()
                        + " s (1.5 times its election timeout), but ttl is "
                        + ttlSeconds
                        + "s; set ttl to at least "
                        + lease.ttlSeconds()
                        + "s");
              }
            });
  }

  /** Grants further leases, so that the first requests do not wait for theirs. */
  CompletableFuture<Void> add(int count) {
    return CompletableFuture.allOf(
        Stream.generate(
                () ->
                    coordinator
                        .grant(ttlSeconds)
                        .thenAccept(lease -> release(granted(lease), true)))
            .limit(count)
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Runs {@code work} with exclusive use of a lease. */
  <T> CompletableFuture<T> use(LongFunction<CompletableFuture<T>> work) {
    return take()
        .thenCompose(
            lease ->
                work.apply(lease).whenComplete((done, failure) -> release(lease, failure == null)));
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

  /** Returns a lease to the pool, or revokes it after a failure to remove any leftover keys. */
  private void release(long lease, boolean good) {
    synchronized (this) {
      if (good) {
        free.push(lease);
        return;
      }
      renewedNs.remove(lease);
    }
    coordinator.revoke(lease);
  }

  synchronized void renewed(long lease) {
    renewedNs.computeIfPresent(lease, (known, atNs) -> time.nanoTime());
  }

  /** Renews leases older than the given age. A failure surfaces when the lease is next used. */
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

  /** Stops renewing and returns all leases. */
  synchronized List<Long> end() {
    List<Long> all = List.copyOf(renewedNs.keySet());
    renewedNs.clear();
    free.clear();
    return all;
  }
}
