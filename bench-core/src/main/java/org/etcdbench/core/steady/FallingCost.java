package org.etcdbench.core.steady;

import java.util.ArrayList;
import java.util.List;

/**
 * Detects when JIT compilation has stopped reducing the cost per request. That is when the mean of
 * the last {@link #WINDOW} samples is at most {@link #TOLERANCE} below that of the preceding
 * window. A rising cost also counts as settled.
 *
 * <p>This is faster than {@link SteadyGate}, which tests the cluster for drift. Not thread-safe.
 *
 * @deprecated The cost is also constant while the compiler is busy. Use {@code
 *     GeneratorResult.compilationPct} instead.
 */
@Deprecated(since = "0.1.0")
public final class FallingCost {
  /** Samples to average, because a pause or compiler burst can distort a single one. */
  static final int WINDOW = 3;

  /** Relative decreases up to this size are negligible. */
  static final double TOLERANCE = 0.05;

  private final List<Double> costs = new ArrayList<>();

  /**
   * Adds a sample and returns whether the cost has stopped falling.
   *
   * @param cost the cost per request since the last sample; NaN is ignored
   */
  public boolean stopsWith(double cost) {
    if (!Double.isNaN(cost)) {
      costs.add(cost);
    }
    int n = costs.size();
    return n >= 2 * WINDOW && mean(n - WINDOW) >= (1 - TOLERANCE) * mean(n - 2 * WINDOW);
  }

  private double mean(int from) {
    return costs.subList(from, from + WINDOW).stream()
        .mapToDouble(Double::doubleValue)
        .average()
        .orElseThrow();
  }
}
