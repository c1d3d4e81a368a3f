package org.etcdbench.core.result;

import java.util.List;

/**
 * The per-worker results of a distributed run.
 *
 * @param started number of workers started; a small load may not use all of them
 * @param startSpreadNs upper bound on the skew between workers' iteration starts
 * @param each the workers that sent load, in order
 */
public record WorkerResults(int started, long startSpreadNs, List<Worker> each) {
  public WorkerResults {
    each = List.copyOf(each);
  }

  /**
   * The measurements of one worker.
   *
   * @param number the 1-based worker number
   * @param requests measured requests, including errors
   * @param latency response time of successful requests
   */
  public record Worker(int number, String host, long requests, Latency latency) {
    /** Merges further measurements from the same worker. */
    public Worker plus(Worker more) {
      return new Worker(
          number, host, requests + more.requests, Latency.merge(List.of(latency, more.latency)));
    }
  }
}
