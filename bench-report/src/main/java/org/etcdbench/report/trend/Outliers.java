package org.etcdbench.report.trend;

import com.google.common.primitives.Ints;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Finds outliers in a series of logarithms before change detection, where they would inflate the
 * variance and hide changes.
 *
 * <p>A point is an outlier if fewer than two of its four nearest neighbours have a similar value.
 * Three similar points out of five therefore form a level. Similarity is based on the median
 * difference between adjacent points, which is robust to outliers and changes. A level that is
 * noisier than the whole series uses its own noise, and no level loses so many points that it could
 * not confirm a change.
 */
final class Outliers {
  private static final int NEIGHBOURS_PER_SIDE = 2;

  /** The number of similar neighbours that a point needs in order not to be an outlier. */
  private static final int MIN_SIMILAR_NEIGHBOURS = 2;

  /** If more than one point in this many is an outlier, the outliers count as normal noise. */
  private static final int MIN_POINTS_PER_OUTLIER = 5;

  private Outliers() {}

  /** Returns whether each point is an outlier. */
  static boolean[] in(double[] series) {
    boolean[] outlier = new boolean[series.length];
    if (series.length < Spikes.MIN_POINTS) {
      return outlier;
    }
    double limit = Spikes.limit(medianDeviation(series));
    int count = 0;
    int from = 0;
    for (int to : Ints.concat(jumps(series), new int[] {series.length})) {
      int[] found = inLevel(series, from, to, limit);
      Arrays.stream(found).forEach(point -> outlier[point] = true);
      count += found.length;
      from = to;
    }
    return count * MIN_POINTS_PER_OUTLIER > series.length ? new boolean[series.length] : outlier;
  }

  /** The indices at which the series clearly jumps to another level. */
  static int[] jumps(double[] series) {
    double limit = Spikes.limit(medianDeviation(series));
    int side = LastingChanges.MIN_POINTS;
    return IntStream.rangeClosed(side, series.length - side)
        .filter(at -> separates(series, at, limit))
        .toArray();
  }

  /** Estimates the median absolute deviation from adjacent points; 0 for a single point. */
  static double medianDeviation(double[] series) {
    double[] steps =
        IntStream.range(1, series.length)
            .mapToDouble(i -> Math.abs(series[i] - series[i - 1]))
            .toArray();
    // a difference of two points has sqrt(2) times the deviation of one point
    return steps.length == 0 ? 0 : Spikes.median(steps) / Math.sqrt(2);
  }

  /** Whether the three points from this index on are all above or all below the three before. */
  private static boolean separates(double[] series, int at, double limit) {
    int side = LastingChanges.MIN_POINTS;
    boolean above = true;
    boolean below = true;
    for (int before = at - side; before < at; before++) {
      for (int after = at; after < at + side; after++) {
        above &= series[after] - series[before] > limit;
        below &= series[before] - series[after] > limit;
      }
    }
    return above || below;
  }

  private static int[] inLevel(double[] series, int from, int to, double leastLimit) {
    double[] level = Arrays.copyOfRange(series, from, to);
    double median = Spikes.median(level.clone());
    // a spike spoils half of the steps of a short level, and drift spoils the distances
    double deviation =
        Math.min(
            medianDeviation(level),
            Spikes.median(Arrays.stream(level).map(log -> Math.abs(log - median)).toArray()));
    double limit = Math.max(leastLimit, Spikes.limit(deviation));
    int[] found = IntStream.range(from, to).filter(i -> outlier(series, i, limit)).toArray();
    return level.length - found.length < LastingChanges.MIN_POINTS ? new int[0] : found;
  }

  /** The indices of the points that are not outliers. */
  static int[] others(double[] series) {
    boolean[] outlier = in(series);
    return IntStream.range(0, series.length).filter(i -> !outlier[i]).toArray();
  }

  /** Allows for missing neighbours, because a level may extend past either end of the series. */
  private static boolean outlier(double[] series, int point, double limit) {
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
