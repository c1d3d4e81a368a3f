package org.etcdbench.report.stats;

import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.distribution.RealDistribution;
import org.apache.commons.math3.distribution.TDistribution;

/**
 * How much a figure differs from result to result although nothing has changed: another start has
 * its code compiled in another way, another hour and other neighbours.
 */
public sealed interface StartSpread {
  /** With fewer results, too little is known of how much they differ. */
  int LEAST_RESULTS = 5;

  /** The standard deviation of the logarithms of results; empty where nobody knows. */
  OptionalDouble deviation();

  /**
   * How many standard errors are exceeded by chance with a probability, in one direction; empty
   * where nobody knows.
   *
   * @param probability above 0 and below 1
   */
  OptionalDouble errorsAbove(double probability);

  /** How likely so many standard errors, in either direction, are by chance; 1 if nobody knows. */
  double p(double errors);

  /**
   * That of some results.
   *
   * @param results what is equal for figures of the same results, such as their ids: figures with
   *     equal ones have their levels in the same order of results
   * @param levels the logarithm of the figure in each of them, at least {@link #LEAST_RESULTS}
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
   * One that somebody knows.
   *
   * @param share the standard deviation of results ÷ their mean: 0.06 is 6 %; more than 0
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
   * Nobody knows.
   *
   * @param results how many there are of which it could be told if they were {@link #LEAST_RESULTS}
   */
  record Unknown(int results) implements StartSpread {
    /** How many more it takes. */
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
