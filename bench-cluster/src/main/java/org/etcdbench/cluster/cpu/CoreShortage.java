package org.etcdbench.cluster.cpu;

/**
 * Too few cores were idle, so a job took the least busy ones.
 *
 * @param needed the cores that it took
 * @param busy those that other processes were using, and no job had claimed
 * @param claimed those that another job of etcd-bench had claimed
 */
public record CoreShortage(int needed, int busy, int claimed) {

  /** The warning, without a final period. */
  public String sentence() {
    String taken =
        needed == 1
            ? "No core is idle, so this run takes the least busy one"
            : "This run needs "
                + needed
                + " idle cores and found "
                + (needed - busy - claimed)
                + ", so it takes the least busy ones";
    return taken
        + (claimed == 0
            ? "; stop other processes, or expect more noise"
            : "; it shares " + claimed + " with another etcd-bench job, which can slow both");
  }
}
