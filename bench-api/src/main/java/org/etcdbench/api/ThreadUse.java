package org.etcdbench.api;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/**
 * What the current thread has done up to one moment. Two readings show whether the code between
 * them waited.
 *
 * @param waits how often it has parked, slept or called {@link Object#wait}
 */
record ThreadUse(long waits, long cpuNs) {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  static ThreadUse now() {
    return new ThreadUse(currentWaits(), currentCpuNs());
  }

  @SuppressWarnings("deprecation") // threadId() needs Java 19
  static long currentWaits() {
    return THREADS.getThreadInfo(Thread.currentThread().getId()).getWaitedCount();
  }

  static long currentCpuNs() {
    return THREADS.getCurrentThreadCpuTime();
  }
}
