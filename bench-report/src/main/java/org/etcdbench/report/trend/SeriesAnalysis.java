package org.etcdbench.report.trend;

import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metric.Better;
import org.etcdbench.report.stats.Sample;
import org.etcdbench.report.trend.TrendChange.Meaning;

/**
 * The changes and spikes of a series, in chronological order. The analysis uses logarithms, because
 * noise is multiplicative and a factor should count equally in both directions.
 *
 * @param counted the indices of the points that decide the standing, in ascending order
 */
record SeriesAnalysis(
    List<TrendChange> changes, List<TrendSpike> spikes, List<Integer> counted, Standing standing) {

  /**
   * Each set of comparable points is analyzed alone.
   *
   * @param acceptedIds the IDs of the accepted results
   */
  static SeriesAnalysis of(
      List<TrendPoint> points,
      Stretches stretches,
      Metric metric,
      Limits limits,
      Set<String> acceptedIds) {
    List<SeriesAnalysis> groups =
        stretches.groups().stream()
            .map(indices -> ofGroup(points, indices, metric, limits, acceptedIds))
            .toList();
    SeriesAnalysis deciding = deciding(groups, points);
    return new SeriesAnalysis(
        groups.stream()
            .flatMap(group -> group.changes.stream())
            .sorted(Comparator.comparingInt(TrendChange::index))
            .toList(),
        groups.stream()
            .flatMap(group -> group.spikes.stream())
            .sorted(Comparator.comparingInt(TrendSpike::index))
            .toList(),
        deciding.counted,
        deciding.standing);
  }

  private static SeriesAnalysis ofGroup(
      List<TrendPoint> points,
      int[] indices,
      Metric metric,
      Limits limits,
      Set<String> acceptedIds) {
    double[] logs =
        Arrays.stream(indices).mapToDouble(i -> Math.log(points.get(i).score())).toArray();
    List<ChangePoint> found = LastingChanges.find(logs, limits);
    int[] accepted =
        IntStream.range(0, indices.length)
            .filter(i -> acceptedIds.contains(points.get(indices[i]).resultId()))
            .toArray();
    double[] costs =
        metric.better() == Better.HIGHER ? Arrays.stream(logs).map(log -> -log).toArray() : logs;
    Standing standing = new Levels(costs, accepted, limits).standing(found);
    return new SeriesAnalysis(
        changes(logs, found, metric.better(), indices),
        spikes(logs, found, indices, points.size() - 1),
        Ints.asList(indices),
        new Standing(standing.kind(), indices[standing.acceptedUpTo()]));
  }

  /**
   * The group with the latest reference or method. Moving the reference accepts a regression only
   * from the second result on, because a single one can be a mistake or an experiment.
   */
  private static SeriesAnalysis deciding(List<SeriesAnalysis> groups, List<TrendPoint> points) {
    int last = points.size() - 1;
    SeriesAnalysis latest = groupOf(last, groups);
    if (last < 1 || points.get(last).pair().isEmpty() || latest.standing.fails()) {
      return latest;
    }
    SeriesAnalysis before = groupOf(last - 1, groups);
    return before.standing.fails() ? before : latest;
  }

  private static SeriesAnalysis groupOf(int point, List<SeriesAnalysis> groups) {
    return groups.stream()
        .filter(group -> group.counted.contains(point))
        .findFirst()
        .orElse(
            new SeriesAnalysis(
                List.of(), List.of(), List.of(), new Standing(Standing.Kind.UNCHANGED, 0)));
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
