package org.etcdbench.core.watch;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Which watchers have received which writes. Each watcher tells it by one thread at a time; several
 * may do so at once.
 */
final class Arrivals {
  private static final int FIRST_BLOCKS = 16;

  private final int watchers;

  private volatile AtomicReferenceArray<@Nullable ArrivalBlock> blocks =
      new AtomicReferenceArray<>(FIRST_BLOCKS);

  /** Nothing has arrived yet; writes are numbered from 0. */
  Arrivals(int watchers) {
    this.watchers = watchers;
  }

  private ArrivalBlock block(long write) {
    int index = Math.toIntExact(write / ArrivalBlock.WRITES);
    AtomicReferenceArray<@Nullable ArrivalBlock> known = blocks;
    ArrivalBlock block = index < known.length() ? known.get(index) : null;
    return block == null ? made(index) : block;
  }

  private synchronized ArrivalBlock made(int index) {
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

  /** A watcher received a write; returns how many have it now, or 0 if this one had it before. */
  int add(int watcher, long write) {
    return block(write).add(watcher, place(write));
  }

  /** The write was carried out: all watchers must receive it, as they must if one did. */
  void expect(long write) {
    block(write).expect(place(write));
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
