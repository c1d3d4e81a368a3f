package org.etcdbench.core.driver;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjLongConsumer;

/**
 * The requests of the Kubernetes API server's storage layer, over one connection to one member.
 * Safe for use by several threads. Nothing blocks, and each request ends within the driver's
 * timeout.
 */
public interface StorageClient extends AutoCloseable {
  /**
   * The result of a conditional write.
   *
   * @param revision the key's revision afterwards; 0 if it does not exist
   * @param conflicts the number of attempts that found an unexpected revision
   */
  record Written(long revision, int conflicts) {}

  /** A watch of a prefix whose events are discarded. */
  interface Watch {
    /** Asks for a progress notification. A broken stream is opened again first. */
    void requestProgress();

    /** Opens a broken stream again, from its last revision. */
    void repair();
  }

  /** Creates a key unless it exists. Lease 0 means no lease. */
  CompletableFuture<Written> create(byte[] key, byte[] value, long lease);

  /** Writes a key if it has this revision. Otherwise reads its revision and tries again. */
  CompletableFuture<Written> update(byte[] key, byte[] value, long revision, long lease);

  /** Deletes a key if it exists, retrying on conflict like {@link #update}. */
  CompletableFuture<Written> delete(byte[] key, long revision);

  /** Reads one key, and returns the cluster's revision. */
  CompletableFuture<Long> get(byte[] key);

  /** Reads all keys under a prefix in one response. */
  CompletableFuture<Void> list(String prefix);

  CompletableFuture<Void> count(String prefix);

  /** Passes on the revision of each key under a prefix, page by page. */
  CompletableFuture<Void> revisions(String prefix, ObjLongConsumer<byte[]> each);

  /** Returns the ID of a new lease. */
  CompletableFuture<Long> grant(Duration ttl);

  /** Revokes a lease, which deletes its keys. */
  CompletableFuture<Void> revoke(long lease);

  /** Starts a compaction, without waiting for the members to finish it. */
  CompletableFuture<Void> compact(long revision);

  /**
   * Like {@link #compact}, and returns whether etcd accepted the compaction. It refuses a revision
   * that is already compacted.
   */
  default CompletableFuture<Boolean> tryCompact(long revision) {
    return compact(revision).thenApply(started -> true);
  }

  /** Watches a prefix on its own stream, with previous values and progress notifications. */
  Watch watch(String prefix);

  @Override
  void close();
}
