package org.etcdbench.core.result;

import java.util.List;

/**
 * What each of several workers measured of a run.
 *
 * @param started how many there were; a load may be too small for all of them
 * @param startSpreadNs the most that the starts of a measured iteration can have been apart
 * @param each those that sent the load, in their order
 */
public record WorkerResults(int started, long startSpreadNs, List<Worker> each) {
  public WorkerResults {
    each = List.copyOf(each);
  }

  /**
   * One of them.
   *
   * @param number from 1
   * @param host name of its machine
   * @param requests that it measured, in whichever way they ended
   * @param latency response time of its successes
   */
  public record Worker(int number, String host, long requests, Latency latency) {
    /** This and more of the same worker. */
    public Worker plus(Worker more) {
      return new Worker(
          number, host, requests + more.requests, Latency.merge(List.of(latency, more.latency)));
    }
  }
}
