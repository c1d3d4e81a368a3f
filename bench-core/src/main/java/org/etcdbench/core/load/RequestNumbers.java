package org.etcdbench.core.load;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the requests of a run; a number decides key and value, and none is given twice. One
 * thread alone gets them in order. Safe for use by several threads.
 */
final class RequestNumbers {
  /** A block is this part of the numbers before it: what a thread leaves unused weighs nothing. */
  private static final long PART = 10_000;

  private static final long LARGEST_BLOCK = 256;

  /** Places in a block's array, with a cache line to either side that no other thread writes to. */
  private static final int LEFT = 16;

  private static final int END = LEFT + 1;

  private final AtomicLong taken = new AtomicLong();
  private final Queue<AtomicLongArray> blocks = new ConcurrentLinkedQueue<>();
  private final @Nullable ThreadLocal<AtomicLongArray> own;

  private RequestNumbers(boolean inBlocks) {
    this.own = inBlocks ? ThreadLocal.withInitial(this::newBlock) : null;
  }

  /** In the order in which they are asked for, none left out: all threads write to one counter. */
  static RequestNumbers inOrder() {
    return new RequestNumbers(false);
  }

  /** Each thread takes some at a time, and so seldom writes to what others write to. */
  static RequestNumbers inBlocks() {
    return new RequestNumbers(true);
  }

  private AtomicLongArray newBlock() {
    AtomicLongArray block = new AtomicLongArray(2 * END);
    blocks.add(block);
    return block;
  }

  /** Before any is given. */
  void beginAt(long number) {
    taken.set(number);
  }

  long next() {
    if (own == null) {
      return taken.getAndIncrement();
    }
    AtomicLongArray block = own.get();
    if (block.getPlain(LEFT) == 0) {
      long size = Math.max(1, Math.min(LARGEST_BLOCK, block.getPlain(END) / PART));
      block.setPlain(END, taken.addAndGet(size));
      block.setOpaque(LEFT, size);
    }
    long left = block.getPlain(LEFT);
    block.setOpaque(LEFT, left - 1);
    return block.getPlain(END) - left;
  }

  /** How many were given, with those before the beginning; exact while none is asked for. */
  long given() {
    return taken.get() - blocks.stream().mapToLong(block -> block.getOpaque(LEFT)).sum();
  }
}
