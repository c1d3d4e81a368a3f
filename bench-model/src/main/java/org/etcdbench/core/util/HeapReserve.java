package org.etcdbench.core.util;

import java.lang.ref.SoftReference;
import java.util.function.BooleanSupplier;

/**
 * Memory that is set aside for stopping a load and cleaning up after it. The JVM clears all soft
 * references before it throws an {@link OutOfMemoryError}, on whichever thread. Losing the reserve
 * therefore shows that the heap is full, with any collector, and it makes room. Thread-safe.
 */
public final class HeapReserve {
  private static final long MAX_BYTES = 16L << 20;
  private static final int HEAP_FRACTION = 16;

  /** The heap belongs to the process, so this is shared by all of its loads. */
  private static HeapReserve current = new HeapReserve(HeapReserve::heapMostlyUsed);

  private final BooleanSupplier heapMostlyUsed;
  private SoftReference<byte[]> memory = new SoftReference<>(null);
  private boolean lost;

  HeapReserve(BooleanSupplier heapMostlyUsed) {
    this.heapMostlyUsed = heapMostlyUsed;
  }

  /** Returns the reserve for a load that starts now. An earlier shortage does not count for it. */
  public static synchronized HeapReserve hold() {
    if (current.wasLost()) {
      current = new HeapReserve(HeapReserve::heapMostlyUsed);
    }
    current.setAside();
    return current;
  }

  /** Gives up the reserve, which stops the running loads. */
  public static synchronized void giveUp() {
    current.lose();
  }

  /** Whether memory has run out. */
  public synchronized boolean lost() {
    if (!lost && memory.get() == null) {
      // The JVM may also clear the reference for its age, if collections are minutes apart.
      if (heapMostlyUsed.getAsBoolean()) {
        lose();
      } else {
        setAside();
      }
    }
    return lost;
  }

  private synchronized boolean wasLost() {
    return lost;
  }

  synchronized void setAside() {
    if (memory.get() == null) {
      long bytes = Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / HEAP_FRACTION);
      memory = new SoftReference<>(new byte[(int) bytes]);
    }
  }

  /** Does what the collector does. */
  synchronized void clear() {
    memory.clear();
  }

  private synchronized void lose() {
    lost = true;
    clear();
  }

  private static boolean heapMostlyUsed() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory() > runtime.maxMemory() / 2;
  }
}
