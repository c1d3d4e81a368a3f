package org.etcdbench.core.load.kubernetes;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.etcdbench.core.driver.StorageClient;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * The leases that one API server's events share. Like {@code etcd3/lease_manager.go} in Kubernetes,
 * it takes a new lease after a minute or 1,000 objects. Thread-safe.
 */
final class EventLeases {
  /**
   * Real events last an hour. This is short enough for a minute's events to expire together during
   * a run, as they do in a cluster that has been running for an hour.
   */
  static final Duration TTL = Duration.ofSeconds(90);

  private static final Duration REUSE = Duration.ofSeconds(60);
  private static final int MAX_OBJECTS = 1000;

  private final Time time;
  private final AtomicReference<@Nullable Lease> current = new AtomicReference<>();
  private final Queue<Lease> granted = new ConcurrentLinkedQueue<>();

  private record Lease(CompletableFuture<Long> id, long askedNs, AtomicInteger objects) {}

  /** A lease ID and an object number that is unique within the lease. */
  record Assignment(long lease, int number) {}

  EventLeases(Time time) {
    this.time = time;
  }

  /** Assigns a lease to a new object, requesting a new lease if needed. */
  // the grant's outcome is passed on to the lease's own future
  @SuppressWarnings("FutureReturnValueIgnored")
  CompletableFuture<Assignment> take(StorageClient client) {
    while (true) {
      long nowNs = time.nanoTime();
      Lease lease = current.get();
      if (lease != null
          && !lease.id().isCompletedExceptionally()
          && nowNs - lease.askedNs() < REUSE.toNanos()) {
        int number = lease.objects().getAndIncrement();
        if (number < MAX_OBJECTS) {
          return lease.id().thenApply(id -> new Assignment(id, number));
        }
      }
      Lease next = new Lease(new CompletableFuture<>(), nowNs, new AtomicInteger(1));
      if (current.compareAndSet(lease, next)) {
        granted.removeIf(old -> nowNs - old.askedNs() > TTL.toNanos());
        granted.add(next);
        client
            .grant(TTL)
            .whenComplete(
                (id, failure) -> {
                  if (failure == null) {
                    next.id().complete(id);
                  } else {
                    next.id().completeExceptionally(failure);
                  }
                });
        return next.id().thenApply(id -> new Assignment(id, 0));
      }
    }
  }

  /** The leases that may not have expired yet. */
  List<Long> live() {
    return granted.stream()
        .map(Lease::id)
        .filter(id -> id.isDone() && !id.isCompletedExceptionally())
        .map(CompletableFuture::join)
        .toList();
  }
}
