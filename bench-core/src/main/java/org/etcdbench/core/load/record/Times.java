package org.etcdbench.core.load.record;

/**
 * Response time, service time and start delay of the same requests. Used by one thread at a time.
 */
final class Times {
  /** The initial histogram range. It covers most values and keeps the many instances small. */
  private static final long EXPECTED_LATENCY_NS = 10_000_000;

  private static final long EXPECTED_DELAY_NS = 100_000;

  final Distribution response;
  final Distribution service;
  final Distribution startDelay;

  /** With {@code many}, starts with histograms instead of single values. */
  Times(boolean many) {
    response = new Distribution(EXPECTED_LATENCY_NS, many);
    service = new Distribution(EXPECTED_LATENCY_NS, many);
    startDelay = new Distribution(EXPECTED_DELAY_NS, many);
  }

  void record(long responseNs, long serviceNs, long startDelayNs) {
    response.record(responseNs);
    service.record(serviceNs);
    startDelay.record(startDelayNs);
  }

  void add(Times other) {
    response.add(other.response);
    service.add(other.service);
    startDelay.add(other.startDelay);
  }
}
