package org.etcdbench.core.result;

import org.etcdbench.core.util.Require;

/**
 * The number of requests in flight, sampled at random times independently of the recorder. By
 * Little's law it equals throughput × mean service time, unless requests were lost, counted twice
 * or timed incorrectly.
 *
 * @param samples number of samples, at least 1
 * @param standardError the standard error of the mean
 * @param meanLateNs mean sampling delay; on a busy machine, requests complete while the sampler
 *     waits for a CPU
 */
public record InFlight(long samples, double mean, double standardError, double meanLateNs) {
  public InFlight {
    Require.atLeast("samples", samples, 1);
    Require.nonNegative("mean", mean);
    Require.nonNegative("standardError", standardError);
    Require.nonNegative("meanLateNs", meanLateNs);
  }
}
