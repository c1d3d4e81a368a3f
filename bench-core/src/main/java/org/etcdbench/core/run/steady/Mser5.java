package org.etcdbench.core.run.steady;

import java.util.Arrays;

/**
 * The second stage of steady-state detection: trims the initial transient with MSER-5.
 *
 * <p>Given the means Z of b batches of 5 s, it drops the first d batches that minimize Σ(Zⱼ − Z̄)²
 * / (b − d)², the squared standard error of the remaining mean. (White, "An effective truncation
 * heuristic for bias reduction in simulation output", Simulation 69(6), 1997; the best of 44
 * methods in Hoad, Robinson and Davies, "Automating warm-up length estimation", WSC 2008.)
 *
 * <p>Following Hoad et al., at least 5 batches are kept, because the last few can be similar by
 * chance. A cut past the midpoint rejects the recording, so it must leave at least 20 batches and
 * an eighth of the total; a minimum of 5 falsely rejected 3% of flat 9-minute series. This stage
 * therefore never rejects recordings shorter than 205 s.
 */
final class Mser5 {
  private static final int BATCH_SECONDS = 5;
  private static final int MIN_KEPT = 5;
  private static final int MIN_KEPT_BEYOND_HALF = 20;
  private static final int SHARE_KEPT_BEYOND_HALF = 8;

  private Mser5() {}

  /**
   * Finds the end of the initial transient.
   *
   * @param perSecond one value a second; NaN where there is none
   */
  static Trim trim(double[] perSecond) {
    double[] batches = batchMeans(perSecond);
    int cutSeconds = BATCH_SECONDS * best(batches);
    return 2 * cutSeconds > perSecond.length ? new Trim.NoSteadyState() : new Trim.Cut(cutSeconds);
  }

  /** Returns the mean of each complete batch. */
  private static double[] batchMeans(double[] perSecond) {
    double[] means = new double[perSecond.length / BATCH_SECONDS];
    for (int i = 0; i < means.length; i++) {
      int from = i * BATCH_SECONDS;
      double[] batch = Medians.present(Arrays.copyOfRange(perSecond, from, from + BATCH_SECONDS));
      means[i] = Arrays.stream(batch).average().orElse(Double.NaN);
    }
    return means;
  }

  /** Finds the first batch to keep, updating mean and variance incrementally from the end. */
  private static int best(double[] batches) {
    int best = 0;
    double least = Double.POSITIVE_INFINITY;
    double mean = 0;
    double squares = 0;
    int kept = 0;
    for (int d = batches.length - 1; d >= 0; d--) {
      if (!Double.isNaN(batches[d])) {
        kept++;
        double delta = batches[d] - mean;
        mean += delta / kept;
        squares += delta * (batches[d] - mean);
      }
      double statistic = squares / ((double) kept * kept);
      if (mayKeep(kept, batches.length) && statistic <= least) {
        least = statistic;
        best = d;
      }
    }
    return best;
  }

  private static boolean mayKeep(int kept, int batches) {
    return 2 * kept >= batches
        ? kept >= MIN_KEPT
        : kept >= Math.max(MIN_KEPT_BEYOND_HALF, batches / SHARE_KEPT_BEYOND_HALF);
  }
}
