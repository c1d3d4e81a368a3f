package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.etcdbench.core.util.Units;

/**
 * A row in the table of a trend's changes or spikes.
 *
 * @param <T> {@link TrendChange} or {@link TrendSpike}
 * @param series the series in which it was found
 * @param point the result at which it occurred
 * @param before the previous or usual level
 * @param after the new level, or the value of the spike
 * @param finding the change or spike
 */
record TrendLine<T>(TrendSeries series, TrendPoint point, double before, double after, T finding) {
  private static final Comparator<TrendPoint> LATEST_FIRST =
      Comparator.comparing(TrendPoint::startedAt).thenComparing(TrendPoint::resultId).reversed();

  /** The changes of all series, latest first. */
  static List<TrendLine<TrendChange>> changes(Trend trend) {
    List<TrendLine<TrendChange>> lines = new ArrayList<>();
    for (TrendSeries series : trend.series()) {
      for (TrendChange change : series.changes()) {
        TrendPoint point = series.points().get(change.index());
        lines.add(new TrendLine<>(series, point, change.before(), change.after(), change));
      }
    }
    return lines.stream().sorted(Comparator.comparing(TrendLine::point, LATEST_FIRST)).toList();
  }

  /** The spikes of all series, latest first. */
  static List<TrendLine<TrendSpike>> spikes(Trend trend) {
    List<TrendLine<TrendSpike>> lines = new ArrayList<>();
    for (TrendSeries series : trend.series()) {
      for (TrendSpike spike : series.spikes()) {
        TrendPoint point = series.points().get(spike.index());
        lines.add(new TrendLine<>(series, point, spike.usual(), point.score(), spike));
      }
    }
    return lines.stream().sorted(Comparator.comparing(TrendLine::point, LATEST_FIRST)).toList();
  }

  /** The relative change, such as {@code +8.0%}. */
  String change() {
    return Units.signedPercent(100 * (after / before - 1), 1);
  }
}
