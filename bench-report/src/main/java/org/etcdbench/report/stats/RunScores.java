package org.etcdbench.report.stats;

import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * One metric's per-run scores in the baseline ({@code base}) and the new result ({@code other}).
 *
 * @param runs identifies the runs; metrics with equal values must list their scores in the same run
 *     order
 */
public record RunScores(Object runs, List<Double> base, List<Double> other) {

  public RunScores {
    Objects.requireNonNull(runs, "runs is null");
    base = List.copyOf(base);
    other = List.copyOf(other);
    if (base.isEmpty() || other.isEmpty()) {
      throw new IllegalArgumentException("there must be at least one score on each side");
    }
  }

  /** A key that is equal for metrics measured in the same runs. */
  Object sharing() {
    return List.of(runs, base.size(), other.size());
  }

  /** The doubled ranks of all scores, new scores first. */
  int[] doubledRanks() {
    return MidRanks.doubled(pooled().toArray());
  }

  /**
   * The logarithms of all scores, new scores first, centered and scaled to unit length; zeros if
   * all scores are equal.
   */
  double[] standardized() {
    double[] logarithms = pooled().map(Math::log).toArray();
    double mean = DoubleStream.of(logarithms).average().orElse(0);
    double squares = DoubleStream.of(logarithms).map(log -> (log - mean) * (log - mean)).sum();
    double root = squares == 0 ? 1 : Math.sqrt(squares);
    return DoubleStream.of(logarithms).map(log -> (log - mean) / root).toArray();
  }

  private DoubleStream pooled() {
    return Stream.concat(other.stream(), base.stream()).mapToDouble(Double::doubleValue);
  }
}
