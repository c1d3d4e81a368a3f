package org.etcdbench.report.trend;

import java.util.Optional;

/** Cumulative pairwise distances in a window, for computing energy statistics in O(1). */
final class PairDistances {
  private final int start;

  /** {@code within[a][b]} is Σ|xᵢ − xⱼ| over the pairs of points a..b−1 of the window. */
  private final double[][] within;

  /** Precomputes the distances within {@code series[start, end)}. */
  PairDistances(double[] series, int start, int end) {
    int length = end - start;
    this.start = start;
    this.within = new double[length + 1][length + 1];
    for (int b = 1; b < length; b++) {
      double toLater = 0;
      for (int a = b - 1; a >= 0; a--) {
        toLater += Math.abs(series[start + a] - series[start + b]);
        within[a][b + 1] = within[a][b] + toLater;
      }
    }
  }

  /**
   * A possible change point.
   *
   * @param index the index of the first point after the split
   * @param qHat the largest energy statistic at this index
   */
  record Candidate(int index, double qHat) {}

  /**
   * Finds the split τ of {@code series[from, to)} that maximizes Q̂ over all end points κ (Matteson
   * and James 2014, with α = 1). Ties go to the earliest. Empty for fewer than two points.
   */
  Optional<Candidate> best(int from, int to) {
    if (to - from < 2) {
      return Optional.empty();
    }
    int bestTau = from + 1;
    double bestQHat = Double.NEGATIVE_INFINITY;
    for (int tau = from + 1; tau < to; tau++) {
      for (int kappa = tau + 1; kappa <= to; kappa++) {
        double qHat = qHat(from - start, tau - start, kappa - start);
        if (qHat > bestQHat) {
          bestTau = tau;
          bestQHat = qHat;
        }
      }
    }
    return Optional.of(new Candidate(bestTau, bestQHat));
  }

  /** The energy statistic of X = [s, τ) and Y = [τ, κ), with window-relative indices. */
  private double qHat(int s, int tau, int kappa) {
    double n = tau - s;
    double m = kappa - tau;
    double insideX = within[s][tau];
    double insideY = within[tau][kappa];
    double across = within[s][kappa] - insideX - insideY;
    double x = n == 1 ? 0 : 2 * m / ((m + n) * (n - 1)) * insideX;
    double y = m == 1 ? 0 : 2 * n / ((m + n) * (m - 1)) * insideY;
    return 2 / (m + n) * across - x - y;
  }
}
