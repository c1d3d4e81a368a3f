package org.etcdbench.diagnose.capture;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A uniform sample of keys. Keeping the smallest hashes works for any number of keys and allows
 * samples to be merged.
 */
final class KeySample {
  /** The maximum number of keys in a sample. */
  static final int SIZE = 200;

  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;
  private static final long MIX = 0x9e3779b97f4a7c15L;

  private final SortedMap<Long, byte[]> keyByHash = new TreeMap<>();

  void offer(byte[] key) {
    offer(hash(key), key);
  }

  private void offer(long hash, byte[] key) {
    if (keyByHash.size() < SIZE || hash < keyByHash.lastKey()) {
      keyByHash.put(hash, key);
      if (keyByHash.size() > SIZE) {
        keyByHash.remove(keyByHash.lastKey());
      }
    }
  }

  /** Merges another sample into this one. */
  void add(KeySample other) {
    other.keyByHash.forEach(this::offer);
  }

  /** The sampled keys, in arbitrary order. */
  List<byte[]> keys() {
    return List.copyOf(keyByHash.values());
  }

  /** FNV-1a, mixed once more since keys often differ in their last bytes only. */
  private static long hash(byte[] key) {
    long hash = FNV_OFFSET;
    for (byte b : key) {
      hash = (hash ^ (b & 0xff)) * FNV_PRIME;
    }
    hash = (hash ^ (hash >>> 32)) * MIX;
    return hash ^ (hash >>> 29);
  }
}
