package org.etcdbench.report.stats;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Jointly tests metrics of the same runs with a step-down permutation test (Westfall and Young
 * 1993). Under the null hypothesis, whole runs are exchangeable between the two sides. The joint
 * p-value is the fraction of permutations whose most extreme statistic reaches the observed one,
 * which accounts for any correlation between metrics.
 *
 * <p>The statistic is the rank test's p-value. Ties, which are common with few runs, are broken by
 * the standardized difference of mean logarithms, so that large changes rank first.
 */
final class JointPermutations {
  /** The tolerance factor for floating-point equality. */
  private static final double EQUAL = 1 + 1e-9;

  private final int all;
  private final int group;
  private final int[][] ranks;
  private final double[][] standardized;
  private final SumDistribution[] distributions;

  /**
   * One step of the step-down procedure.
   *
   * @param figure the metric's index
   * @param jointP the joint p-value of this metric and all less extreme ones; at least its raw
   *     p-value
   */
  record Step(int figure, double jointP) {}

  /** A metric's rank p-value, with the standardized distance as a tiebreaker. */
  private record Statistic(double p, double distance) {
    static final Comparator<Statistic> MOST_EXTREME_FIRST =
        Comparator.comparingDouble(Statistic::p).thenComparing(statistic -> -statistic.distance);
    static final Statistic NOTHING = new Statistic(1, 0);

    boolean atLeastAsExtremeAs(Statistic other) {
      if (p * EQUAL < other.p) {
        return true;
      }
      return p <= other.p * EQUAL && distance * EQUAL >= other.distance;
    }
  }

  /** Requires at least one metric, and the same run counts for all metrics. */
  JointPermutations(List<RunScores> figures) {
    RunScores first = figures.get(0);
    this.group = first.other().size();
    this.all = group + first.base().size();
    this.ranks = figures.stream().map(RunScores::doubledRanks).toArray(int[][]::new);
    this.standardized = figures.stream().map(RunScores::standardized).toArray(double[][]::new);
    this.distributions = new SumDistribution[ranks.length];
    SumDistribution withoutTies = RankSum.withoutTies(group, all - group);
    for (int figure = 0; figure < ranks.length; figure++) {
      boolean tied = IntStream.of(ranks[figure]).distinct().count() < all;
      distributions[figure] = tied ? RankSum.of(ranks[figure], group) : withoutTies;
    }
  }

  /** Returns the step-down sequence, most extreme metric first. */
  List<Step> steps() {
    int[] found = IntStream.range(0, group).toArray();
    List<Statistic> statistic =
        IntStream.range(0, ranks.length).mapToObj(figure -> statistic(figure, found)).toList();
    List<Integer> order =
        IntStream.range(0, ranks.length)
            .boxed()
            .sorted(Comparator.comparing(statistic::get, Statistic.MOST_EXTREME_FIRST))
            .toList();
    long[] exceedances = new long[order.size() + 1];
    new Labelings(all, group).forEach(places -> count(places, order, statistic, exceedances));
    List<Step> steps = new ArrayList<>();
    for (int place = 0; place < order.size(); place++) {
      int figure = order.get(place);
      double jointP = (double) exceedances[place] / exceedances[order.size()];
      steps.add(new Step(figure, Math.max(statistic.get(figure).p(), jointP)));
    }
    return steps;
  }

  /** Updates each step's counter for one permutation. The last counter is the total. */
  private void count(int[] places, List<Integer> order, List<Statistic> found, long[] exceedances) {
    Statistic most = Statistic.NOTHING;
    for (int place = order.size() - 1; place >= 0; place--) {
      int figure = order.get(place);
      Statistic now = statistic(figure, places);
      most = now.atLeastAsExtremeAs(most) ? now : most;
      if (most.atLeastAsExtremeAs(found.get(figure))) {
        exceedances[place]++;
      }
    }
    exceedances[order.size()]++;
  }

  /** Computes the statistic as if the runs at these indexes were the new ones. */
  private Statistic statistic(int figure, int[] places) {
    int rankSum = 0;
    double distance = 0;
    for (int i = 0; i < group; i++) {
      rankSum += ranks[figure][places[i]];
      distance += standardized[figure][places[i]];
    }
    return new Statistic(distributions[figure].twoSided(rankSum), Math.abs(distance));
  }
}
