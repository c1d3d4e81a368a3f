package org.etcdbench.core.load.watch;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which watchers have received which writes, numbered from 0. Calls for one watcher must be
 * serialized; different watchers may call concurrently.
 */
final class Arrivals {
  private static final int FIRST_BLOCKS = 16;

  private final int watchers;

  private volatile AtomicReferenceArray<@Nullable ArrivalBlock> blocks =
      new AtomicReferenceArray<>(FIRST_BLOCKS);

  Arrivals(int watchers) {
    this.watchers = watchers;
  }

  private ArrivalBlock block(long write) {
    int index = Math.toIntExact(write / ArrivalBlock.WRITES);
    AtomicReferenceArray<@Nullable ArrivalBlock> known = blocks;
    ArrivalBlock block = index < known.length() ? known.get(index) : null;
    return block == null ? allocate(index) : block;
  }

  private synchronized ArrivalBlock allocate(int index) {
    if (index >= blocks.length()) {
      AtomicReferenceArray<@Nullable ArrivalBlock> more = new AtomicReferenceArray<>(2 * index);
      for (int i = 0; i < blocks.length(); i++) {
        more.set(i, blocks.get(i));
      }
      blocks = more;
    }
    ArrivalBlock block = blocks.get(index);
    if (block == null) {
      block = new ArrivalBlock(watchers);
      blocks.set(index, block);
    }
    return block;
  }

  private static int place(long write) {
    return (int) (write % ArrivalBlock.WRITES);
  }

  /** Records an event; returns how many watchers now have the write, or 0 for a duplicate. */
  int add(int watcher, long write) {
    return block(write).add(watcher, place(write));
  }

  /**
   * Marks an acknowledged write as expected by all watchers. Any received event implies the same.
   */
  void expect(long write) {
    block(write).expect(place(write));
  }

  /**
   * Limits a write that is yet to be sent to the first {@code audience} watchers. The others count
   * as having it, so that {@link #add} still returns the number of all watchers for its last event.
   */
  void limit(long write, int audience) {
    block(write).excuse(place(write), watchers - audience);
  }

  /** How many events are yet to arrive. */
  long missing() {
    AtomicReferenceArray<@Nullable ArrivalBlock> known = blocks;
    long missing = 0;
    for (int i = 0; i < known.length(); i++) {
      ArrivalBlock block = known.get(i);
      missing += block == null ? 0 : block.missing();
    }
    return missing;
  }
}
