package org.etcdbench.core.run.internal.guard;

import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.internal.HeapReserve;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;

/** How an experiment reports that the load generator ran out of memory. */
public final class OutOfMemory {
  /** Marks the run that was stopped. The experiment's failure gives the remedy. */
  public static final Finding FINDING =
      new Finding(Finding.Code.RUN_FAILED, "the load generator's heap was full");

  private OutOfMemory() {}

  /** Whether this run was stopped because the heap was full. */
  public static boolean stopped(RunResult run) {
    return run.findings().contains(FINDING);
  }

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
