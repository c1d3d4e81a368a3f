package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.Arrays;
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

  /** Ratios to different references cannot be compared, so each stretch is analyzed alone. */
  static SeriesAnalysis of(List<TrendPoint> points, Metric metric, Limits limits) {
    double[] all = points.stream().mapToDouble(point -> Math.log(point.score())).toArray();
    List<Integer> ends = new ArrayList<>(TrendSeries.referenceChanges(points));
    ends.add(all.length);
    List<TrendChange> changes = new ArrayList<>();
    List<TrendSpike> spikes = new ArrayList<>();
    int start = 0;
    for (int end : ends) {
      double[] logs = Arrays.copyOfRange(all, start, end);
      List<ChangePoint> found = LastingChanges.find(logs, limits);
      changes.addAll(changes(logs, found, metric.better(), start));
      spikes.addAll(spikes(logs, found, start, all.length - 1));
      start = end;
    }
    return new SeriesAnalysis(changes, spikes);
  }

  /** The values of a segment, excluding outliers. */
  private static double[] level(double[] logs, boolean[] outlier, int from, int to) {
    return IntStream.range(from, to).filter(i -> !outlier[i]).mapToDouble(i -> logs[i]).toArray();
  }

  private static List<TrendChange> changes(
      double[] logs, List<ChangePoint> found, Better better, int offset) {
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
              offset + index,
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
      double[] logs, List<ChangePoint> found, int offset, int lastIndex) {
    return Spikes.find(logs, found).stream()
        .map(
            spike ->
                new TrendSpike(
                    offset + spike.index(),
                    Math.exp(spike.usual()),
                    100 * (Math.exp(logs[spike.index()] - spike.usual()) - 1),
                    offset + spike.index() == lastIndex))
        .toList();
  }
}
