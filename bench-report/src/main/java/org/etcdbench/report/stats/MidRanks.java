package org.etcdbench.report.stats;

import java.util.Arrays;
import org.apache.commons.math3.stat.ranking.NaNStrategy;
import org.apache.commons.math3.stat.ranking.NaturalRanking;

/** Computes mid-ranks, in which tied values share their mean rank, doubled to stay integers. */
final class MidRanks {
  private MidRanks() {}

  /** Twice the rank of each value, from 2, in the values' order. */
  static int[] doubled(double[] values) {
    if (values.length == 0) {
      return new int[0];
    }
    double[] ranks = new NaturalRanking(NaNStrategy.MAXIMAL).rank(values);
    return Arrays.stream(ranks).mapToInt(r -> (int) (2 * r)).toArray();
  }
}
