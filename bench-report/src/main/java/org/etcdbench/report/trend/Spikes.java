package org.etcdbench.report.trend;

import com.google.common.math.Quantiles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds spikes in a series of logarithms: outliers ({@link Outliers}), and points far from the
 * segment medians of both neighbours. The threshold is based on the median absolute deviation,
 * which is robust to single points.
 */
final class Spikes {
  /** Converts a median absolute deviation to the standard deviation of a normal distribution. */
  private static final double MAD_TO_DEVIATION = 1.4826;

  private static final double DEVIATIONS = 4.5;

  /** Deviations below 2% are never spikes, even in a very stable series. */
  private static final double MIN_DISTANCE = Math.log(1.02);

  /** The number of points needed to estimate the normal variation. */
  static final int MIN_POINTS = 6;

  private final double[] series;
  private final double[] medians;

  private Spikes(double[] series, List<ChangePoint> changes) {
    this.series = series;
    this.medians = new double[series.length];
    int from = 0;
    for (int i = 0; i <= changes.size(); i++) {
      int to = i == changes.size() ? series.length : changes.get(i).index();
      Arrays.fill(medians, from, to, median(Arrays.copyOfRange(series, from, to)));
      from = to;
    }
  }

  /**
   * An outlying point.
   *
   * @param usual the median of the point's segment
   */
  record Spike(int index, double usual) {}

  /** Returns the spikes in order. */
  static List<Spike> find(double[] series, List<ChangePoint> changes) {
    if (series.length < MIN_POINTS) {
      return List.of();
    }
    Spikes spikes = new Spikes(series, changes);
    double[] distances =
        IntStream.range(0, series.length)
            .mapToDouble(i -> Math.abs(series[i] - spikes.medians[i]))
            .toArray();
    double limit = limit(median(distances));
    boolean[] outlier = Outliers.in(series);
    List<Spike> found = new ArrayList<>();
    for (int i = 0; i < series.length; i++) {
      boolean far =
          spikes.isFar(i, Math.max(i - 1, 0), limit)
              && spikes.isFar(i, Math.min(i + 1, series.length - 1), limit);
      if (outlier[i] || far) {
        found.add(new Spike(i, spikes.medians[i]));
      }
    }
    return found;
  }

  /** The spike threshold for a given median absolute deviation. */
  static double limit(double medianDistance) {
    return Math.max(MIN_DISTANCE, DEVIATIONS * MAD_TO_DEVIATION * medianDistance);
  }

  private boolean isFar(int point, int neighbour, double limit) {
    return Math.abs(series[point] - medians[neighbour]) > limit;
  }

  /** Returns the median. Reorders the array in place. */
  static double median(double[] values) {
    return Quantiles.median().computeInPlace(values);
  }
}
