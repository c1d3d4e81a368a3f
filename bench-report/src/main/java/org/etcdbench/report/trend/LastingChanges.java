package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds lasting changes in a series of logarithms. An inner segment of fewer than three points is
 * merged into its neighbours. Outliers ({@link Outliers}) are excluded first, because they inflate
 * the variance and hide changes.
 */
final class LastingChanges {

  /** The number of points needed on each side to confirm a change. */
  static final int MIN_POINTS = 3;

  private static final Significance TEST = new StudentT();

  private final double[] series;
  private final Limits limits;

  private LastingChanges(double[] series, Limits limits) {
    this.series = series;
    this.limits = limits;
  }

  /** Returns the change points in order. Those near either end may be unconfirmed. */
  static List<ChangePoint> find(double[] series, Limits limits) {
    int[] indices = Outliers.others(series);
    return findInAll(Outliers.at(series, indices), limits).stream()
        .map(point -> new ChangePoint(indices[point.index()], point.qHat(), point.shift()))
        .toList();
  }

  private static List<ChangePoint> findInAll(double[] series, Limits limits) {
    LastingChanges lasting = new LastingChanges(series, limits);
    // splitting alone misses a level that is left and reached again, as neither part is uniform
    List<ChangePoint> points = EDivisive.find(series, limits, TEST, Outliers.jumps(series));
    Optional<Integer> tooShort = tooShort(points);
    while (tooShort.isPresent()) {
      points = lasting.without(points, tooShort.get());
      tooShort = tooShort(points);
    }
    return lasting.withCreeps(lasting.strong(points));
  }

  /**
   * Divides each segment that creeps. Its steps can all miss the limits, or be too close together,
   * although their sum is a clear change.
   */
  private List<ChangePoint> withCreeps(List<ChangePoint> points) {
    List<ChangePoint> all = points;
    for (int i = points.size(); i >= 0; i--) {
      int from = i == 0 ? 0 : points.get(i - 1).index();
      int to = i == points.size() ? series.length : points.get(i).index();
      Optional<ChangePoint> creep = Creep.in(series, from, to, limits);
      if (creep.isPresent()) {
        List<ChangePoint> more = new ArrayList<>(all);
        more.add(i, creep.get());
        all = neighboursRetested(more, i).orElse(all);
      }
    }
    return all;
  }

  /** Empty if the new change point at this list index would make a neighbour miss the limits. */
  private Optional<List<ChangePoint>> neighboursRetested(List<ChangePoint> points, int added) {
    List<ChangePoint> tested = new ArrayList<>(points);
    for (int i : new int[] {added - 1, added + 1}) {
      if (i >= 0 && i < points.size()) {
        int from = i == 0 ? 0 : points.get(i - 1).index();
        int to = i + 1 == points.size() ? series.length : points.get(i + 1).index();
        tested.set(i, retested(points.get(i), from, to));
      }
    }
    return Optional.of(tested)
        .filter(all -> all.stream().allMatch(point -> limits.accept(point.shift())));
  }

  /** The list index of the first change point that starts a too-short inner segment. */
  private static Optional<Integer> tooShort(List<ChangePoint> points) {
    for (int i = 0; i + 1 < points.size(); i++) {
      if (points.get(i + 1).index() - points.get(i).index() < MIN_POINTS) {
        return Optional.of(i);
      }
    }
    return Optional.empty();
  }

  /** Removes a short segment, keeping its more significant end if that meets the limits. */
  private List<ChangePoint> without(List<ChangePoint> points, int i) {
    int from = i == 0 ? 0 : points.get(i - 1).index();
    int to = i + 2 == points.size() ? series.length : points.get(i + 2).index();
    List<ChangePoint> left = new ArrayList<>(points.subList(0, i));
    Stream.of(points.get(i), points.get(i + 1))
        .map(point -> retested(point, from, to))
        .filter(point -> limits.accept(point.shift()))
        .min((a, b) -> Double.compare(a.shift().pValue(), b.shift().pValue()))
        .ifPresent(left::add);
    left.addAll(points.subList(i + 2, points.size()));
    return left;
  }

  /** Retests and removes change points until all remaining ones meet the limits. */
  private List<ChangePoint> strong(List<ChangePoint> points) {
    List<ChangePoint> left = retested(points);
    return left.size() == points.size() ? left : strong(left);
  }

  private List<ChangePoint> retested(List<ChangePoint> points) {
    List<ChangePoint> strong = new ArrayList<>();
    for (int i = 0; i < points.size(); i++) {
      int from = strong.isEmpty() ? 0 : strong.get(strong.size() - 1).index();
      int to = i + 1 == points.size() ? series.length : points.get(i + 1).index();
      ChangePoint point = retested(points.get(i), from, to);
      if (limits.accept(point.shift())) {
        strong.add(point);
      }
    }
    return strong;
  }

  private ChangePoint retested(ChangePoint point, int from, int to) {
    return new ChangePoint(
        point.index(), point.qHat(), TEST.compare(series, from, point.index(), to));
  }
}
