package org.etcdbench.core.result;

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
    if (samples < 1) {
      throw new IllegalArgumentException("samples must be >= 1, got: " + samples);
    }
    if (!(mean >= 0)) {
      throw new IllegalArgumentException("mean must be >= 0, got: " + mean);
    }
    if (!(standardError >= 0)) {
      throw new IllegalArgumentException("standardError must be >= 0, got: " + standardError);
    }
    if (!(meanLateNs >= 0)) {
      throw new IllegalArgumentException("meanLateNs must be >= 0, got: " + meanLateNs);
    }
  }
}
