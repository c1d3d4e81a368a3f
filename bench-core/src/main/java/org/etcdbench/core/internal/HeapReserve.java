package org.etcdbench.core.internal;

import java.lang.ref.SoftReference;

/**
 * Memory that is set aside for stopping a load and cleaning up after it. The JVM clears all soft
 * references before it throws an {@link OutOfMemoryError}, on whichever thread. Losing the reserve
 * therefore shows that the heap is full, with any collector, and it makes room. Thread-safe.
 */
public final class HeapReserve {
  private static final long MAX_BYTES = 16L << 20;
  private static final int HEAP_FRACTION = 8;

  /** The heap belongs to the process, so this is shared by all of its loads. */
  private static HeapReserve current = new HeapReserve(new SoftReference<>(null));

  private final SoftReference<byte[]> memory;

  private HeapReserve(SoftReference<byte[]> memory) {
    this.memory = memory;
  }

  /** Returns the reserve, after setting it aside if there is none. */
  public static synchronized HeapReserve hold() {
    if (current.lost()) {
      long bytes = Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / HEAP_FRACTION);
      current = new HeapReserve(new SoftReference<>(new byte[(int) bytes]));
    }
    return current;
  }

  /** Gives up the reserve, which stops the running loads. */
  public static synchronized void giveUp() {
    current.memory.clear();
  }

  /** Whether memory ran out. Call it often: the JVM also clears references that are not used. */
  public boolean lost() {
    return memory.get() == null;
  }
}
