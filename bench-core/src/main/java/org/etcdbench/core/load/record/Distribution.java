package org.etcdbench.core.load.record;

import java.util.Arrays;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.histogram.Histograms;
import org.jspecify.annotations.Nullable;

/**
 * Latencies with an exact sum, minimum and maximum. It holds the values themselves until a
 * histogram is smaller. Not thread-safe.
 */
final class Distribution {
  /** About the size of a histogram that reaches 10 ms. */
  private static final int MAX_VALUES = 8192;

  private static final int INITIAL_VALUES = 4;
  private static final long[] NO_VALUES = {};

  private final long expectedNs;
  private long[] valuesNs = NO_VALUES;
  private int values;
  private @Nullable Histogram histogram;
  private long sumNs;
  private long minNs = Long.MAX_VALUE;
  private long maxNs;

  /**
   * Creates an empty distribution.
   *
   * @param expectedNs the initial range of its histogram, which grows for larger values
   * @param many whether to start with the histogram
   */
  Distribution(long expectedNs, boolean many) {
    this.expectedNs = expectedNs;
    if (many) {
      histogram();
    }
  }

  void record(long valueNs) {
    count(valueNs);
    sumNs += valueNs;
    minNs = Math.min(minNs, valueNs);
    maxNs = Math.max(maxNs, valueNs);
  }

  private void count(long valueNs) {
    if (histogram != null || values == MAX_VALUES) {
      histogram().recordValue(valueNs);
      return;
    }
    if (values == valuesNs.length) {
      valuesNs = Arrays.copyOf(valuesNs, Math.max(INITIAL_VALUES, 2 * values));
    }
    valuesNs[values++] = valueNs;
  }

  /** Returns the histogram, after moving any single values into it. */
  private Histogram histogram() {
    if (histogram == null) {
      Histogram created = new Histogram(Latency.RESOLUTION_NS, expectedNs, Latency.DIGITS);
      created.setAutoResize(true);
      for (int i = 0; i < values; i++) {
        created.recordValue(valuesNs[i]);
      }
      valuesNs = NO_VALUES;
      values = 0;
      histogram = created;
    }
    return histogram;
  }

  void add(Distribution other) {
    if (other.histogram != null) {
      histogram().add(other.histogram);
    }
    for (int i = 0; i < other.values; i++) {
      count(other.valuesNs[i]);
    }
    sumNs += other.sumNs;
    minNs = Math.min(minNs, other.minNs);
    maxNs = Math.max(maxNs, other.maxNs);
  }

  Latency toLatency() {
    Optional<String> encoded =
        values == 0 ? Optional.empty() : Histograms.encodeValues(Arrays.copyOf(valuesNs, values));
    if (encoded.isPresent()) {
      return new Latency(values, sumNs, minNs, maxNs, encoded.get());
    }
    // Copy to a standard histogram, so that the result does not depend on auto-resizing.
    Histogram whole = Latency.newHistogram();
    whole.add(histogram());
    return Latency.of(whole, sumNs, minNs, maxNs);
  }
}
