package org.etcdbench.core.load;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A single-producer, single-consumer FIFO queue of intended send times. It grows instead of
 * dropping entries, and does not allocate in steady state.
 */
final class DueQueue {
  private static final int FIRST_CAPACITY = 64;
  private static final VarHandle ADDED = Handles.field(DueQueue.class, "added", long.class);
  private static final VarHandle TAKEN = Handles.field(DueQueue.class, "taken", long.class);
  private static final VarHandle TIME = MethodHandles.arrayElementVarHandle(long[].class);

  /** Replaced only by the producer. The old array stays valid for a concurrent consumer. */
  private volatile long[] ring = new long[FIRST_CAPACITY];

  private long added;
  private long taken;

  /** Appends a time. Producer only. */
  void add(long timeNs) {
    long index = added;
    long[] current = ring;
    if (index - (long) TAKEN.getAcquire(this) == current.length) {
      current = grown(current, index);
    }
    TIME.setOpaque(current, (int) index & (current.length - 1), timeNs);
    ADDED.setRelease(this, index + 1);
  }

  /** Doubles the capacity. Copying entries that were consumed concurrently is harmless. */
  private long[] grown(long[] full, long end) {
    long[] larger = new long[full.length * 2];
    for (long i = end - full.length; i < end; i++) {
      larger[(int) i & (larger.length - 1)] = full[(int) i & (full.length - 1)];
    }
    ring = larger;
    return larger;
  }

  /** The number of queued entries. Safe on any thread, and exact for the consumer. */
  int size() {
    return (int) ((long) ADDED.getAcquire(this) - (long) TAKEN.getAcquire(this));
  }

  /** The total number of entries added. Thread-safe. */
  long added() {
    return (long) ADDED.getAcquire(this);
  }

  /** The total number of entries removed. Thread-safe. */
  long taken() {
    return (long) TAKEN.getAcquire(this);
  }

  /** Returns the head, or {@code otherwise} if the queue is empty. Producer or consumer only. */
  long firstOr(long otherwise) {
    long index = (long) TAKEN.getAcquire(this);
    // The head may be consumed concurrently, but only the producer can overwrite its slot.
    return index == (long) ADDED.getAcquire(this) ? otherwise : at(index);
  }

  private long at(long index) {
    long[] current = ring;
    return (long) TIME.getOpaque(current, (int) index & (current.length - 1));
  }

  /** Removes the head of a non-empty queue. Consumer only. */
  long take() {
    long timeNs = at(taken);
    TAKEN.setRelease(this, taken + 1);
    return timeNs;
  }
}
