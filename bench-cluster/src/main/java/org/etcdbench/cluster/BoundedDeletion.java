package org.etcdbench.cluster;

import com.google.protobuf.ByteString;
import java.util.Optional;

/**
 * Deletes the keys under a prefix in batches small enough not to disturb other clients. Keys are
 * not listed, because members would read their values too. Instead, a batch covers the shortest
 * prefix of the first remaining key that matches few enough keys.
 *
 * <p>Members scan the whole range of any request, so the search for the next key starts right after
 * the previous batch and widens only if it finds nothing.
 */
final class BoundedDeletion {
  static final int MAX_KEYS = 1_000;

  /** Limits the key bytes per batch, because each deletion writes a tombstone with the key. */
  static final int MAX_BYTES = 1 << 20;

  private final KeyStore store;
  private final int prefixBytes;

  /** A key of the previous batch; initially the prefix. */
  private ByteString last;

  /** The number of leading bytes that the next key probably shares with {@code last}. */
  private int near;

  private ByteString from;

  BoundedDeletion(KeyStore store, ByteString prefix) {
    this.store = store;
    this.prefixBytes = prefix.size();
    this.last = prefix;
    this.near = prefixBytes;
    this.from = prefix;
  }

  void run() throws ClusterException {
    for (Optional<KeyRange> part = next(); part.isPresent(); part = next()) {
      store.delete(part.get());
      from = part.get().to();
    }
  }

  private Optional<KeyRange> next() throws ClusterException {
    int shared = near;
    int step = 1;
    while (true) {
      KeyRange range = new KeyRange(from, KeyRange.prefixEnd(last.substring(0, shared)));
      Optional<KeyStore.First> first = range.empty() ? Optional.empty() : store.first(range);
      if (first.isPresent()) {
        return Optional.of(part(first.get(), shared));
      }
      if (shared == prefixBytes) {
        return Optional.empty();
      }
      shared = Math.max(prefixBytes, shared - step);
      step *= 2;
    }
  }

  /**
   * Returns the largest range that may be deleted in one request.
   *
   * @param shared the length of the prefix common to the keys counted in {@code first}
   */
  private KeyRange part(KeyStore.First first, int shared) throws ClusterException {
    ByteString key = first.key();
    long maxKeys = Math.max(1, Math.min(MAX_KEYS, MAX_BYTES / key.size()));
    int bytes = first.count() <= maxKeys ? shared : shortestPrefix(key, shared, maxKeys);
    last = key;
    boolean alone = bytes > key.size();
    near = alone ? key.size() : Math.max(prefixBytes, bytes - 1);
    return new KeyRange(
        key, alone ? KeyRange.after(key) : KeyRange.prefixEnd(key.substring(0, bytes)));
  }

  /**
   * Returns the shortest prefix length that matches few enough keys, or the key's length plus one
   * if the key must be deleted alone.
   */
  private int shortestPrefix(ByteString key, int tooFew, long maxKeys) throws ClusterException {
    int low = tooFew;
    int high = key.size() + 1;
    while (high - low > 1) {
      int middle = (low + high) >>> 1;
      KeyRange range = new KeyRange(key, KeyRange.prefixEnd(key.substring(0, middle)));
      if (store.count(range) <= maxKeys) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return high;
  }
}
