package org.etcdbench.core.load.coordination;

import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.etcdbench.core.driver.coordination.Coordinator;

/** Revokes leases with bounded concurrency. If a revocation fails, the lease is left to expire. */
final class Revocation {
  private static final int MAX_CONCURRENT = 64;

  /** A light load leaves few leases, and revoking those one by one keeps the cleanup light too. */
  private static final int LEASES_PER_REVOKER = 200;

  private final Coordinator coordinator;
  private final Iterator<Long> leases;

  private Revocation(Coordinator coordinator, Iterator<Long> leases) {
    this.coordinator = coordinator;
    this.leases = leases;
  }

  /** Returns a future that completes when every revocation has been attempted. */
  static CompletableFuture<Void> of(Coordinator coordinator, LongStream leases) {
    long[] ids = leases.toArray();
    int revokers = Math.min(MAX_CONCURRENT, 1 + ids.length / LEASES_PER_REVOKER);
    Revocation all = new Revocation(coordinator, LongStream.of(ids).iterator());
    return CompletableFuture.allOf(
        Stream.generate(all::next).limit(revokers).toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> next() {
    long lease;
    synchronized (this) {
      if (!leases.hasNext()) {
        return CompletableFuture.completedFuture(null);
      }
      lease = leases.next();
    }
    return coordinator.revoke(lease).exceptionally(failure -> null).thenCompose(revoked -> next());
  }
}
