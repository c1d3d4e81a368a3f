package org.etcdbench.core.result.internal;

import java.util.function.DoubleUnaryOperator;
import org.HdrHistogram.HistogramIterationValue;
import org.etcdbench.core.result.Latency;

/** Sums over the values of a latency distribution. */
public final class LatencySums {
  private LatencySums() {}

  /** Adds up a function of each recorded value in nanoseconds, to the histogram's resolution. */
  public static double of(Latency latency, DoubleUnaryOperator term) {
    double sum = 0;
    for (HistogramIterationValue bucket : latency.decode().recordedValues()) {
      sum +=
          bucket.getCountAtValueIteratedTo()
              * term.applyAsDouble((double) bucket.getValueIteratedTo());
    }
    return sum;
  }
}
