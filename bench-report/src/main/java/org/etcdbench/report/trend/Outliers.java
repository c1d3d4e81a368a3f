package org.etcdbench.report.trend;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Finds outliers in a series of logarithms before change detection, where they would inflate the
 * variance and hide changes.
 *
 * <p>A point is an outlier if fewer than two of its four nearest neighbours have a similar value.
 * Three similar points out of five therefore form a level. Similarity is based on the median
 * difference between adjacent points, which is robust to outliers and changes.
 */
final class Outliers {
  private static final int NEIGHBOURS_PER_SIDE = 2;

  /** The number of similar neighbours that a point needs in order not to be an outlier. */
  private static final int MIN_SIMILAR_NEIGHBOURS = 2;

  /** If more than one point in this many is an outlier, the outliers count as normal noise. */
  private static final int MIN_POINTS_PER_OUTLIER = 5;

  private final double[] series;
  private final double limit;

  private Outliers(double[] series) {
    this.series = series;
    double[] steps =
        IntStream.range(1, series.length)
            .mapToDouble(i -> Math.abs(series[i] - series[i - 1]))
            .toArray();
    // a difference of two points has sqrt(2) times the deviation of one point
    this.limit = Spikes.limit(Spikes.median(steps) / Math.sqrt(2));
  }

  /** Returns whether each point is an outlier. */
  static boolean[] in(double[] series) {
    boolean[] outlier = new boolean[series.length];
    if (series.length < Spikes.MIN_POINTS) {
      return outlier;
    }
    Outliers points = new Outliers(series);
    int count = 0;
    for (int i = 0; i < series.length; i++) {
      outlier[i] = points.outlier(i);
      count += outlier[i] ? 1 : 0;
    }
    return count * MIN_POINTS_PER_OUTLIER > series.length ? new boolean[series.length] : outlier;
  }

  /** The indices of the points that are not outliers. */
  static int[] others(double[] series) {
    boolean[] outlier = in(series);
    return IntStream.range(0, series.length).filter(i -> !outlier[i]).toArray();
  }

  /** Allows for missing neighbours, because a level may extend past either end of the series. */
  private boolean outlier(int point) {
    int last = series.length - 1;
    int near = 0;
    for (int i = Math.max(0, point - NEIGHBOURS_PER_SIDE);
        i <= Math.min(last, point + NEIGHBOURS_PER_SIDE);
        i++) {
      near += i != point && Math.abs(series[i] - series[point]) <= limit ? 1 : 0;
    }
    int missingAfter = Math.max(0, point + NEIGHBOURS_PER_SIDE - last);
    int missingBefore = near == 0 ? 0 : Math.max(0, NEIGHBOURS_PER_SIDE - point);
    return near + missingAfter + missingBefore < MIN_SIMILAR_NEIGHBOURS;
  }

  /** The values at the given indices. */
  static double[] at(double[] series, int[] indices) {
    return Arrays.stream(indices).mapToDouble(place -> series[place]).toArray();
  }
}
