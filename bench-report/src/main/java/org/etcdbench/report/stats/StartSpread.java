package org.etcdbench.report.stats;

import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.distribution.RealDistribution;
import org.apache.commons.math3.distribution.TDistribution;

/**
 * A metric's normal variation between separate invocations, caused by JIT compilation, the time of
 * day and other workloads on the machine.
 */
public sealed interface StartSpread {
  /** The minimum number of results needed to estimate the spread. */
  int LEAST_RESULTS = 5;

  /** The standard deviation of the results' logarithms; empty if unknown. */
  OptionalDouble deviation();

  /**
   * Returns the one-sided critical value in standard errors; empty if the spread is unknown.
   *
   * @param probability above 0 and below 1
   */
  OptionalDouble errorsAbove(double probability);

  /** The two-sided p-value of a change given in standard errors; 1 if the spread is unknown. */
  double p(double errors);

  /**
   * A spread estimated from earlier results.
   *
   * @param results identifies the results; metrics with equal values must list their levels in the
   *     same order
   * @param levels the metric's logarithm in each result; at least {@link #LEAST_RESULTS}
   */
  record Measured(Object results, List<Double> levels) implements StartSpread {
    public Measured {
      Objects.requireNonNull(results, "results is null");
      levels = List.copyOf(levels);
      if (levels.size() < LEAST_RESULTS) {
        throw new IllegalArgumentException(
            "there must be at least " + LEAST_RESULTS + " results, got: " + levels.size());
      }
    }

    @Override
    public OptionalDouble deviation() {
      double[] scores = levels.stream().mapToDouble(level -> level).toArray();
      return OptionalDouble.of(Sample.of(scores).standardDeviation());
    }

    @Override
    public OptionalDouble errorsAbove(double probability) {
      return above(distribution(), probability);
    }

    @Override
    public double p(double errors) {
      return twoSided(distribution(), errors);
    }

    private TDistribution distribution() {
      return new TDistribution(null, levels.size() - 1);
    }
  }

  /**
   * A spread supplied by the user.
   *
   * @param share the coefficient of variation, such as 0.06 for 6%; positive
   */
  record Given(double share) implements StartSpread {
    private static final NormalDistribution NORMAL = new NormalDistribution(null, 0, 1);

    public Given {
      if (!(share > 0 && Double.isFinite(share))) {
        throw new IllegalArgumentException("a spread must be > 0, got: " + share);
      }
    }

    @Override
    public OptionalDouble deviation() {
      return OptionalDouble.of(share);
    }

    @Override
    public OptionalDouble errorsAbove(double probability) {
      return above(NORMAL, probability);
    }

    @Override
    public double p(double errors) {
      return twoSided(NORMAL, errors);
    }
  }

  /**
   * A spread that cannot be estimated yet.
   *
   * @param results the number of available results, below {@link #LEAST_RESULTS}
   */
  record Unknown(int results) implements StartSpread {
    /** The number of additional results needed. */
    public int missing() {
      return LEAST_RESULTS - results;
    }

    @Override
    public OptionalDouble deviation() {
      return OptionalDouble.empty();
    }

    @Override
    public OptionalDouble errorsAbove(double probability) {
      return OptionalDouble.empty();
    }

    @Override
    public double p(double errors) {
      return 1;
    }
  }

  private static OptionalDouble above(RealDistribution of, double probability) {
    return OptionalDouble.of(of.inverseCumulativeProbability(1 - probability));
  }

  private static double twoSided(RealDistribution of, double errors) {
    return Math.min(1, 2 * of.cumulativeProbability(-Math.abs(errors)));
  }
}
