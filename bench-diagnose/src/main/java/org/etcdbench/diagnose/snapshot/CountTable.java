package org.etcdbench.diagnose.snapshot;

/**
 * A count and a size for each of millions of 64-bit IDs, in about 24 bytes each. A map of objects
 * would need three times as much. Not thread-safe.
 */
final class CountTable {
  /** Each shard grows by itself, so that the whole table is never in memory twice. */
  private static final int SHARDS = 256;

  private static final int INITIAL_SLOTS = 8;
  private static final double MAX_LOAD = 0.8;
  private static final double GROWTH = 1.4;

  /** The golden ratio, which spreads the consecutive IDs of leases. */
  private static final long SPREAD = 0x9e3779b97f4a7c15L;

  // a slot is an ID and a word that has a bit for "used", the count and the size
  private static final long USED = Long.MIN_VALUE;
  private static final int SIZE_BITS = 36;
  private static final long MAX_BYTES = (1L << SIZE_BITS) - 1;
  private static final long MAX_COUNT = Long.MAX_VALUE >> SIZE_BITS;

  private final long[][] shards = new long[SHARDS][2 * INITIAL_SLOTS];
  private final int[] used = new int[SHARDS];
  private long size;

  long size() {
    return size;
  }

  boolean contains(long id) {
    return word(id) != 0;
  }

  long count(long id) {
    return (word(id) & ~USED) >> SIZE_BITS;
  }

  long bytes(long id) {
    return word(id) & MAX_BYTES;
  }

  /** Adds to the figures of an ID, which stop at 134 million and 64 GiB. Returns its count. */
  long add(long id, int count, int bytes) {
    int shard = shardOf(id);
    long[] slots = shards[shard];
    int at = find(slots, id);
    long before = slots[at + 1];
    long total = Math.min(MAX_COUNT, ((before & ~USED) >> SIZE_BITS) + count);
    slots[at] = id;
    slots[at + 1] = USED | total << SIZE_BITS | Math.min(MAX_BYTES, (before & MAX_BYTES) + bytes);
    if (before == 0) {
      size++;
      if (++used[shard] > MAX_LOAD * slots.length / 2) {
        shards[shard] = grown(slots);
      }
    }
    return total;
  }

  private long word(long id) {
    long[] slots = shards[shardOf(id)];
    return slots[find(slots, id) + 1];
  }

  private static int shardOf(long id) {
    return (int) ((id * SPREAD) >>> (Long.SIZE - Byte.SIZE));
  }

  /** The slot of this ID, or the empty one where it belongs. */
  private static int find(long[] slots, long id) {
    int at = 2 * Math.floorMod(Long.hashCode(id * SPREAD), slots.length / 2);
    while (slots[at + 1] != 0 && slots[at] != id) {
      at = at + 2 == slots.length ? 0 : at + 2;
    }
    return at;
  }

  private static long[] grown(long[] slots) {
    long[] larger = new long[2 * (int) (GROWTH * slots.length / 2)];
    for (int at = 0; at < slots.length; at += 2) {
      if (slots[at + 1] != 0) {
        System.arraycopy(slots, at, larger, find(larger, slots[at]), 2);
      }
    }
    return larger;
  }
}
