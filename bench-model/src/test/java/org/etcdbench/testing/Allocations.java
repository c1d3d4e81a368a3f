package org.etcdbench.testing;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Measures what a thread allocates. */
public final class Allocations {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private Allocations() {}

  /** Returns the total bytes a thread has allocated. The call itself allocates a little. */
  public static long soFar(Thread thread) {
    return THREADS.getThreadAllocatedBytes(thread.getId());
  }

  /** Returns the bytes that the calling thread allocates while running {@code work}. */
  public static long bytesOf(Runnable work) {
    long thread = Thread.currentThread().getId();
    long before = THREADS.getThreadAllocatedBytes(thread);
    work.run();
    return THREADS.getThreadAllocatedBytes(thread) - before;
  }
}
