package org.etcdbench.core.result.derived;

import java.util.concurrent.atomic.DoubleAdder;
import java.util.function.DoubleUnaryOperator;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.histogram.Histograms;

/** Sums over the values of a latency distribution. */
public final class LatencySums {
  private LatencySums() {}

  /** Adds up a function of each recorded value in nanoseconds, to the histogram's resolution. */
  public static double of(Latency latency, DoubleUnaryOperator term) {
    DoubleAdder sum = new DoubleAdder();
    Histograms.forEachBucket(
        latency.histogram(), (ns, count) -> sum.add(count * term.applyAsDouble((double) ns)));
    return sum.sum();
  }
}
