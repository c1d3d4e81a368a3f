package org.etcdbench.report.scaleout;

/**
 * The measured time that a model does not explain.
 *
 * @param ms negative if the model gives more than was measured
 * @param modeledMs what the model gives for the measured cluster
 */
record Residual(double ms, double modeledMs) {
  /**
   * The part that remains in a cluster for which the model gives this latency. If the model gave
   * too much, it errs by the same share for a shorter latency. Of the time that it omits, some is
   * constant and some comes with long waits, so that part is midway between the two on a log scale.
   */
  double remainingMs(double afterMs) {
    double ratio = Math.min(1, afterMs / modeledMs);
    return ms * (ms < 0 ? ratio : Math.sqrt(ratio));
  }
}
