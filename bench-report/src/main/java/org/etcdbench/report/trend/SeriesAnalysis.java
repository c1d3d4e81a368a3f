package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metric.Better;
import org.etcdbench.report.stats.Sample;
import org.etcdbench.report.trend.TrendChange.Meaning;

/**
 * The changes and spikes of a series, in chronological order. The analysis uses logarithms, because
 * noise is multiplicative and a factor should count equally in both directions.
 */
record SeriesAnalysis(List<TrendChange> changes, List<TrendSpike> spikes) {

  /** Each set of comparable points is analyzed alone. */
  static SeriesAnalysis of(
      List<TrendPoint> points, Stretches stretches, Metric metric, Limits limits) {
    List<TrendChange> changes = new ArrayList<>();
    List<TrendSpike> spikes = new ArrayList<>();
    for (int[] indices : stretches.groups()) {
      double[] logs =
          Arrays.stream(indices).mapToDouble(i -> Math.log(points.get(i).score())).toArray();
      List<ChangePoint> found = LastingChanges.find(logs, limits);
      changes.addAll(changes(logs, found, metric.better(), indices));
      spikes.addAll(spikes(logs, found, indices, points.size() - 1));
    }
    changes.sort(Comparator.comparingInt(TrendChange::index));
    spikes.sort(Comparator.comparingInt(TrendSpike::index));
    return new SeriesAnalysis(changes, spikes);
  }

  /** The values of a segment, excluding outliers. */
  private static double[] level(double[] logs, boolean[] outlier, int from, int to) {
    return IntStream.range(from, to).filter(i -> !outlier[i]).mapToDouble(i -> logs[i]).toArray();
  }

  private static List<TrendChange> changes(
      double[] logs, List<ChangePoint> found, Better better, int[] indices) {
    boolean[] outlier = Outliers.in(logs);
    List<TrendChange> changes = new ArrayList<>();
    for (int i = 0; i < found.size(); i++) {
      int index = found.get(i).index();
      int from = i == 0 ? 0 : found.get(i - 1).index();
      int to = i + 1 == found.size() ? logs.length : found.get(i + 1).index();
      double[] earlier = level(logs, outlier, from, index);
      double[] later = level(logs, outlier, index, to);
      double before = Math.exp(Sample.of(earlier).mean());
      double after = Math.exp(Sample.of(later).mean());
      boolean good = (better == Better.HIGHER) == (after > before);
      changes.add(
          new TrendChange(
              indices[index],
              before,
              after,
              found.get(i).shift().pValue(),
              earlier.length,
              later.length,
              good ? Meaning.BETTER : Meaning.WORSE));
    }
    return changes;
  }

  private static List<TrendSpike> spikes(
      double[] logs, List<ChangePoint> found, int[] indices, int lastIndex) {
    return Spikes.find(logs, found).stream()
        .map(
            spike ->
                new TrendSpike(
                    indices[spike.index()],
                    Math.exp(spike.usual()),
                    100 * (Math.exp(logs[spike.index()] - spike.usual()) - 1),
                    indices[spike.index()] == lastIndex))
        .toList();
  }
}
