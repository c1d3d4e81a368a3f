package org.etcdbench.core.record;

import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.Latency;

/** A histogram with an exact sum, minimum and maximum. Not thread-safe. */
final class Distribution {
  private final Histogram histogram;
  private long sumNs;
  private long minNs = Long.MAX_VALUE;
  private long maxNs;

  /** Preallocates for values up to {@code expectedNs}, and grows for larger ones. */
  Distribution(long expectedNs) {
    histogram = new Histogram(Latency.RESOLUTION_NS, expectedNs, Latency.DIGITS);
    histogram.setAutoResize(true);
  }

  void record(long valueNs) {
    histogram.recordValue(valueNs);
    sumNs += valueNs;
    minNs = Math.min(minNs, valueNs);
    maxNs = Math.max(maxNs, valueNs);
  }

  void add(Distribution other) {
    histogram.add(other.histogram);
    sumNs += other.sumNs;
    minNs = Math.min(minNs, other.minNs);
    maxNs = Math.max(maxNs, other.maxNs);
  }

  Latency toLatency() {
    // Copy to a standard histogram, so that the result does not depend on auto-resizing.
    Histogram whole = Latency.newHistogram();
    whole.add(histogram);
    return Latency.of(whole, sumNs, minNs, maxNs);
  }
}
