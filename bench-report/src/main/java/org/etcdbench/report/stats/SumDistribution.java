package org.etcdbench.report.stats;

import org.apache.commons.math3.distribution.NormalDistribution;

/** The null distribution of a sum of doubled ranks; see {@link MidRanks}. */
sealed interface SumDistribution {

  /** Returns P(sum ≤ doubledSum). */
  double upTo(int doubledSum);

  /** Returns P(sum ≥ doubledSum). */
  double from(int doubledSum);

  /** Returns the two-sided p-value of a sum. */
  default double twoSided(int doubledSum) {
    return Math.min(1, 2 * Math.min(upTo(doubledSum), from(doubledSum)));
  }

  /** The exact distribution, as a cumulative table. */
  final class Exact implements SumDistribution {
    private final double[] upTo;

    /** Takes the number of combinations that give each sum, and overwrites that array. */
    Exact(double[] ways) {
      for (int i = 1; i < ways.length; i++) {
        ways[i] += ways[i - 1];
      }
      double all = ways[ways.length - 1];
      for (int i = 0; i < ways.length; i++) {
        ways[i] /= all;
      }
      this.upTo = ways;
    }

    @Override
    public double upTo(int doubledSum) {
      return doubledSum < 0 ? 0 : upTo[Math.min(doubledSum, upTo.length - 1)];
    }

    @Override
    public double from(int doubledSum) {
      return 1 - upTo(doubledSum - 1);
    }
  }

  /** The normal approximation of the doubled sum, with a continuity correction. */
  record Normal(double mean, double deviation) implements SumDistribution {
    private static final NormalDistribution STANDARD = new NormalDistribution(null, 0, 1);

    /** Half a rank, doubled. */
    private static final double CONTINUITY = 1;

    @Override
    public double upTo(int doubledSum) {
      return STANDARD.cumulativeProbability((doubledSum + CONTINUITY - mean) / deviation);
    }

    @Override
    public double from(int doubledSum) {
      return STANDARD.cumulativeProbability((mean + CONTINUITY - doubledSum) / deviation);
    }
  }
}
