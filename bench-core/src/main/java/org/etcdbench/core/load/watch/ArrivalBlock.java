package org.etcdbench.core.load.watch;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.jspecify.annotations.Nullable;

/**
 * Tracks event delivery for a block of consecutive writes. Once every watcher has every write, any
 * further event is a duplicate, so the bitmaps are freed to save memory.
 */
final class ArrivalBlock {
  static final int WRITES = 1024;

  private static final int EXPECTED = 1 << 30;

  private final int watchers;

  /** Per write: the number of watchers that received it or are excused, plus the EXPECTED flag. */
  private final AtomicIntegerArray counts = new AtomicIntegerArray(WRITES);

  private final AtomicInteger complete = new AtomicInteger();

  /** Per watcher: a bitmap of received writes, accessed only by that watcher's thread. */
  private volatile long @Nullable [][] received;

  ArrivalBlock(int watchers) {
    this.watchers = watchers;
    this.received = new long[watchers][];
  }

  /** Records an event; returns how many watchers now have the write, or 0 for a duplicate. */
  int add(int watcher, int write) {
    if (checkDuplicate(watcher, write)) {
      return 0;
    }
    int count = counts.updateAndGet(write, before -> (before + 1) | EXPECTED) & ~EXPECTED;
    noteComplete(count);
    return count > watchers ? 0 : count;
  }

  /** Counts these many watchers as having a write that is yet to be sent. */
  void excuse(int write, int excused) {
    noteComplete(counts.addAndGet(write, excused));
  }

  private void noteComplete(int count) {
    if (count == watchers && complete.incrementAndGet() == WRITES) {
      received = null;
    }
  }

  private boolean checkDuplicate(int watcher, int write) {
    long[][] all = received;
    if (all == null) {
      return true;
    }
    long[] own = all[watcher];
    if (own == null) {
      own = new long[WRITES / Long.SIZE];
      all[watcher] = own;
    }
    long bit = 1L << write;
    boolean before = (own[write / Long.SIZE] & bit) != 0;
    own[write / Long.SIZE] |= bit;
    return before;
  }

  void expect(int write) {
    counts.getAndUpdate(write, count -> count | EXPECTED);
  }

  /** The number of expected events that have not arrived. */
  long missing() {
    long missing = 0;
    for (int write = 0; write < WRITES && complete.get() < WRITES; write++) {
      int count = counts.get(write);
      missing += (count & EXPECTED) == 0 ? 0 : Math.max(0, watchers - (count & ~EXPECTED));
    }
    return missing;
  }
}
