package org.etcdbench.core.run.steady;

import org.etcdbench.core.util.Median;

/**
 * The Theil-Sen estimator: the median slope over all pairs, which tolerates about 29% outliers
 * (Theil, "A rank-invariant method of linear and polynomial regression analysis", 1950; Sen,
 * "Estimates of the regression coefficient based on Kendall's tau", JASA 63, 1968).
 */
final class TheilSen {
  private TheilSen() {}

  /** Returns the slope per step, ignoring NaN values; NaN if fewer than two values remain. */
  static double slope(double[] values) {
    int n = values.length;
    double[] slopes = new double[n * (n - 1) / 2];
    int k = 0;
    for (int i = 0; i < n; i++) {
      for (int j = i + 1; j < n; j++) {
        slopes[k++] = (values[j] - values[i]) / (j - i);
      }
    }
    return Median.of(Medians.present(slopes));
  }
}
