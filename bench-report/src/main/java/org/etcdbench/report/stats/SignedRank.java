package org.etcdbench.report.stats;

import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The null distribution of the Wilcoxon signed-rank statistic (1945): exact for up to {@link
 * #MAX_EXACT} differences, then approximated as normal. Ranks are doubled (see {@link MidRanks}),
 * and zero differences are dropped.
 */
final class SignedRank {
  /** Above this size, the normal approximation differs only in the third digit. */
  static final int MAX_EXACT = 100;

  private SignedRank() {}

  /** Returns the distribution for the doubled ranks of the absolute differences. */
  static SumDistribution of(int[] doubledRanks) {
    int most = IntStream.of(doubledRanks).sum();
    if (doubledRanks.length > MAX_EXACT) {
      double squares = IntStream.of(doubledRanks).mapToDouble(rank -> (double) rank * rank).sum();
      return new SumDistribution.Normal(most / 2.0, Math.sqrt(squares) / 2);
    }
    double[] ways = new double[most + 1];
    ways[0] = 1;
    for (int rank : doubledRanks) {
      for (int sum = most; sum >= rank; sum--) {
        ways[sum] += ways[sum - rank];
      }
    }
    return new SumDistribution.Exact(ways);
  }

  static SumDistribution withoutTies(int differences) {
    return of(IntStream.rangeClosed(1, differences).map(rank -> 2 * rank).toArray());
  }

  /** The two-sided p of these differences; 1 if none differs from zero. */
  static double twoSided(double[] differences) {
    double[] others = DoubleStream.of(differences).filter(d -> d != 0).toArray();
    int[] ranks = MidRanks.doubled(DoubleStream.of(others).map(Math::abs).toArray());
    int positive =
        IntStream.range(0, others.length).filter(i -> others[i] > 0).map(i -> ranks[i]).sum();
    return of(ranks).twoSided(positive);
  }
}
