package org.etcdbench.core.load;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * Issues unique request numbers, which determine keys and values. A single thread receives them in
 * order. Thread-safe.
 */
final class RequestNumbers {
  /** Block size is the count so far divided by this, so that unused numbers are negligible. */
  private static final long PART = 10_000;

  private static final long MAX_BLOCK = 256;

  /** Indexes into a block's array, padded on both sides to avoid false sharing. */
  private static final int LEFT = 16;

  private static final int END = LEFT + 1;

  private final AtomicLong taken = new AtomicLong();
  private final Queue<AtomicLongArray> blocks = new ConcurrentLinkedQueue<>();
  private final @Nullable ThreadLocal<AtomicLongArray> own;

  private RequestNumbers(boolean inBlocks) {
    this.own = inBlocks ? ThreadLocal.withInitial(this::newBlock) : null;
  }

  /** Issues consecutive numbers from one shared counter. */
  static RequestNumbers inOrder() {
    return new RequestNumbers(false);
  }

  /** Reserves a block of numbers per thread, to reduce contention. */
  static RequestNumbers inBlocks() {
    return new RequestNumbers(true);
  }

  private AtomicLongArray newBlock() {
    AtomicLongArray block = new AtomicLongArray(2 * END);
    blocks.add(block);
    return block;
  }

  /** Sets the first number. Must be called before any number is issued. */
  void beginAt(long number) {
    taken.set(number);
  }

  long next() {
    if (own == null) {
      return taken.getAndIncrement();
    }
    AtomicLongArray block = own.get();
    if (block.getPlain(LEFT) == 0) {
      long size = Math.max(1, Math.min(MAX_BLOCK, block.getPlain(END) / PART));
      block.setPlain(END, taken.addAndGet(size));
      block.setOpaque(LEFT, size);
    }
    long left = block.getPlain(LEFT);
    block.setOpaque(LEFT, left - 1);
    return block.getPlain(END) - left;
  }

  /** The count of issued numbers plus the start offset; exact only while quiescent. */
  long given() {
    return taken.get() - blocks.stream().mapToLong(block -> block.getOpaque(LEFT)).sum();
  }
}
