package org.etcdbench.core.run.guard;

import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.util.HeapReserve;
import org.etcdbench.core.util.Units;

/** How an experiment reports that the load generator ran out of memory. */
public final class OutOfMemory {
  private OutOfMemory() {}

  static Trouble trouble() {
    return new Trouble(Trouble.Kind.OUT_OF_MEMORY, sentence());
  }

  /** Ends an experiment in the same way as a failed cluster: with its cleanup, and its results. */
  public static ClusterException failure() {
    return new ClusterException(sentence());
  }

  /** Like {@link #failure()}. The JVM throws this error for threads and native memory too. */
  public static ClusterException failure(OutOfMemoryError error) {
    HeapReserve.giveUp();
    return new ClusterException(sentence() + " (Java reported: " + error.getMessage() + ")", error);
  }

  private static String sentence() {
    long heapBytes = Runtime.getRuntime().maxMemory();
    return "out of memory: the load generator needs more than its "
        + Units.bytes(heapBytes)
        + " of Java heap; reduce clients, max-in-flight or the size of requests and responses, or raise the heap, for example with ETCD_BENCH_JAVA_OPTS=-Xmx"
        + (long) Math.ceil(Math.max(1, 4.0 * heapBytes / (1L << 30)))
        + "g";
  }
}
