package org.etcdbench.report.stats;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The null distribution of a group's rank sum. Without ties it is equivalent to that of
 * Mann-Whitney U (1947); with mid-ranks it is the permutation distribution, which needs no tie
 * correction. It is exact for up to {@link #MAX_EXACT} values, at O(n⁴) cost. Larger samples use
 * the tie-corrected normal approximation, which differs only in the third digit. Ranks are doubled;
 * see {@link MidRanks}.
 */
final class RankSum {
  /** The limit for both groups together: 50 runs per side. */
  static final int MAX_EXACT = 100;

  private RankSum() {}

  /** Returns the distribution of the sum of {@code group} of these ranks. */
  static SumDistribution of(int[] doubledRanks, int group) {
    return doubledRanks.length <= MAX_EXACT
        ? exact(doubledRanks, group)
        : normal(doubledRanks, group);
  }

  private static SumDistribution exact(int[] doubledRanks, int group) {
    int most = IntStream.of(doubledRanks).sum();
    double[][] ways = new double[group + 1][most + 1];
    ways[0][0] = 1;
    int taken = 0;
    for (int rank : doubledRanks) {
      taken++;
      for (int size = Math.min(group, taken); size >= 1; size--) {
        for (int sum = most; sum >= rank; sum--) {
          ways[size][sum] += ways[size - 1][sum - rank];
        }
      }
    }
    return new SumDistribution.Exact(ways[group]);
  }

  /** The normal approximation, with the variance for sampling without replacement. */
  private static SumDistribution normal(int[] doubledRanks, int group) {
    double all = doubledRanks.length;
    double mean = IntStream.of(doubledRanks).average().orElse(0);
    double squares =
        Arrays.stream(doubledRanks).mapToDouble(rank -> (rank - mean) * (rank - mean)).sum();
    double variance = group * (all - group) / (all * (all - 1)) * squares;
    return new SumDistribution.Normal(group * mean, Math.sqrt(variance));
  }

  static SumDistribution withoutTies(int group, int rest) {
    return of(IntStream.rangeClosed(1, group + rest).map(rank -> 2 * rank).toArray(), group);
  }
}
