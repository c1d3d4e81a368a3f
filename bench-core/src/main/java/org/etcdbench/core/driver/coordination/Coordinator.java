package org.etcdbench.core.driver.coordination;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A lease, lock and election client for one member. Thread-safe and non-blocking. Futures complete
 * on the I/O thread, and fail with the client library's exceptions.
 */
public interface Coordinator extends AutoCloseable {

  /**
   * A granted lease.
   *
   * @param ttlSeconds the actual TTL, which etcd raises to at least 1.5 election timeouts
   */
  record Granted(long id, long ttlSeconds) {}

  /**
   * A held lock or election leadership.
   *
   * @param name the name of the lock or election
   * @param key the holder's ownership key
   * @param lease the lease attached to the key
   * @param revision the key's create revision; null if not in the response, see {@link #revision}
   */
  record Place(String name, String key, long lease, @Nullable Long revision) {}

  /** Requests a new lease. */
  CompletableFuture<Granted> grant(long ttlSeconds);

  /** Renews a lease; fails if it has expired or was revoked. */
  CompletableFuture<Void> keepAlive(long lease);

  /** Revokes a lease, which deletes its keys. */
  CompletableFuture<Void> revoke(long lease);

  /** Requests a lock; completes when the lock is acquired. */
  CompletableFuture<Place> lock(String name, long lease);

  CompletableFuture<Void> unlock(Place held);

  /** Campaigns in an election; completes when elected. */
  CompletableFuture<Place> campaign(String name, long lease);

  /** Resigns the leadership of an election. */
  CompletableFuture<Void> resign(Place held);

  /**
   * Returns the create revision of the holder's key. Later holders have higher revisions, so it
   * serves as a fencing token.
   */
  CompletableFuture<Long> revision(Place held);

  /** Writes up to 100 keys, attaching each to the lease at the same index. */
  CompletableFuture<Void> attach(List<String> keys, List<Long> leases);

  /**
   * Watches for deletions under a prefix.
   *
   * @param deleted receives each deleted key
   * @param failed receives the error that ends the watch
   * @return a handle that closes the watch, available once the watch is created
   */
  CompletableFuture<AutoCloseable> deletions(
      String prefix, Consumer<String> deleted, Consumer<Throwable> failed);

  @Override
  void close();
}
