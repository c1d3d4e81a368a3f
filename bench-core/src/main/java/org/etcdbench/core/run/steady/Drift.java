package org.etcdbench.core.run.steady;

import java.util.Arrays;
import java.util.Locale;
import org.etcdbench.core.util.Median;

/**
 * The change in one quantity over a window.
 *
 * @param quantity its name
 * @param trend the Theil-Sen slope times the length of the window
 * @param halves the difference between the medians of its first and second half
 */
record Drift(String quantity, double trend, double halves) {

  /** Measures drift relative to the median; NaN without values or if the median is 0. */
  static Drift relative(String quantity, double[] values) {
    double[] bins = bins(values);
    double median = Median.of(Medians.present(bins));
    return median > 0 ? of(quantity, bins, median) : new Drift(quantity, Double.NaN, Double.NaN);
  }

  /** Measures the unscaled drift of a quantity that is already a ratio; NaN without values. */
  static Drift absolute(String quantity, double[] values) {
    return of(quantity, bins(values), 1);
  }

  private static double[] bins(double[] values) {
    return Medians.ofBins(values, Medians.binSeconds(values.length));
  }

  /** With an odd number of bins, the middle bin belongs to neither half. */
  private static Drift of(String quantity, double[] bins, double unit) {
    int n = bins.length;
    double first = Median.of(Medians.present(Arrays.copyOfRange(bins, 0, n / 2)));
    double second = Median.of(Medians.present(Arrays.copyOfRange(bins, n - n / 2, n)));
    return new Drift(quantity, TheilSen.slope(bins) * n / unit, (second - first) / unit);
  }

  /** Returns whether both measures are known and within the tolerance. */
  boolean within(double tolerance) {
    return Math.abs(trend) <= tolerance && Math.abs(halves) <= tolerance;
  }

  /** Describes both measures, or states that there is too little data. */
  String evidence() {
    return Double.isNaN(trend) || Double.isNaN(halves)
        ? quantity + " has too few values"
        : quantity
            + " drifts by "
            + percent(trend)
            + " and its two halves differ by "
            + percent(halves);
  }

  private static String percent(double share) {
    return String.format(Locale.ROOT, "%+.1f%%", 100 * share);
  }
}
