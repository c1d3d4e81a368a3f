package org.etcdbench.core.run.scenario;

import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps the collection of what the process allocated at its start out of the measurement. */
final class StartupGarbage {
  /** Fewer new classes leave too few lasting objects to prolong a collection. */
  private static final int NEW_CLASSES = 300;

  /** A larger heap is that of a user's program, and collecting it can take seconds. */
  private static final long MAX_HEAP_BYTES = 1L << 30;

  /** The heap belongs to the process, so this is shared by all of its benchmarks. */
  private static final AtomicLong CLASSES_AT_COLLECTION = new AtomicLong();

  private StartupGarbage() {}

  /**
   * Moves the objects of newly loaded code out of the young generation. Each collection during the
   * measurement would otherwise copy them, which takes 30 to 120 ms.
   */
  static void collect() {
    long classes = ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
    if (classes - CLASSES_AT_COLLECTION.get() >= NEW_CLASSES
        && Runtime.getRuntime().maxMemory() <= MAX_HEAP_BYTES) {
      CLASSES_AT_COLLECTION.set(classes);
      ManagementFactory.getMemoryMXBean().gc();
    }
  }
}
