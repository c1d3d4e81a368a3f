package org.etcdbench.report.scaleout;

/**
 * Mean value analysis of clients that each wait for their response (Reiser and Lavenberg, 1980).
 */
final class ClosedQueue {
  private ClosedQueue() {}

  /**
   * The mean response time.
   *
   * @param delayMs the time per request that involves no queueing
   * @param demandsMs the service time at each resource that serves one request at a time
   */
  static double responseMs(int clients, double delayMs, double... demandsMs) {
    double[] queued = new double[demandsMs.length];
    double responseMs = delayMs;
    for (int n = 1; n <= clients; n++) {
      responseMs = delayMs;
      for (int i = 0; i < queued.length; i++) {
        queued[i] = demandsMs[i] * (1 + queued[i]);
        responseMs += queued[i];
      }
      for (int i = 0; i < queued.length; i++) {
        queued[i] *= n / responseMs;
      }
    }
    return responseMs;
  }
}
