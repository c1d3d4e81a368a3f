package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.Sample;

/**
 * One metric of one row over time, on one test bed. All lists are chronological.
 *
 * @param row the row label
 * @param scenario the most recently measured scenario of the row
 * @param current whether the test bed's newest result has this row
 * @param invalid the number of results omitted because the row was invalid
 * @param unsupported the number of results omitted because the value was missing, based on too few
 *     requests, or counted differently by an etcd version other than the latest
 */
public record TrendSeries(
    String row,
    Scenario scenario,
    Metric metric,
    TestBed bed,
    boolean current,
    List<TrendPoint> points,
    int invalid,
    int unsupported,
    List<TrendChange> changes,
    List<TrendSpike> spikes,
    List<TrendEvent> events) {

  /** The precision of a change's position, in points. Events this close may be its cause. */
  private static final int NEAR = 2;

  public TrendSeries {
    Objects.requireNonNull(row, "row is null");
    Objects.requireNonNull(scenario, "scenario is null");
    Objects.requireNonNull(metric, "metric is null");
    Objects.requireNonNull(bed, "bed is null");
    points = points instanceof SeriesPoints ? points : List.copyOf(points);
    changes = List.copyOf(changes);
    spikes = List.copyOf(spikes);
    events = List.copyOf(events);
  }

  /** The latest change; empty if there is none. */
  public Optional<TrendChange> latestChange() {
    return changes.isEmpty() ? Optional.empty() : Optional.of(changes.get(changes.size() - 1));
  }

  /** The latest confirmed change; empty if there is none. */
  public Optional<TrendChange> latestConfirmed() {
    return changes.stream().filter(TrendChange::confirmed).reduce((a, b) -> b);
  }

  /**
   * Whether the latest level is significantly worse than any earlier one. Segments too short to
   * confirm a change are ignored.
   */
  boolean worseThanItsBest(Limits limits) {
    List<double[]> levels = levels();
    if (levels.isEmpty()) {
      return false;
    }
    double[] now = levels.remove(levels.size() - 1);
    return levels.stream().anyMatch(earlier -> worse(earlier, now, limits));
  }

  private List<double[]> levels() {
    List<double[]> levels = new ArrayList<>();
    int from = 0;
    for (TrendChange change : changes) {
      levels.add(logs(from, change.index()));
      from = change.index();
    }
    levels.add(logs(from, points.size()));
    levels.removeIf(level -> level.length < TrendChange.POINTS_TO_CONFIRM);
    return levels;
  }

  private boolean worse(double[] earlier, double[] now, Limits limits) {
    double[] both = DoubleStream.concat(Arrays.stream(earlier), Arrays.stream(now)).toArray();
    Shift shift = new StudentT().compare(both, 0, earlier.length, both.length);
    boolean better = (metric.better() == Metric.Better.HIGHER) == (shift.ratio() > 1);
    return !better && limits.accept(shift);
  }

  /** The logarithms in a range, without spikes. A final spike is kept: it may start a level. */
  private double[] logs(int from, int to) {
    Set<Integer> outlier =
        spikes.stream()
            .filter(spike -> !spike.last())
            .map(TrendSpike::index)
            .collect(Collectors.toSet());
    return IntStream.range(from, to)
        .filter(i -> !outlier.contains(i))
        .mapToDouble(i -> Math.log(points.get(i).value()))
        .toArray();
  }

  /** The geometric mean since the latest change, excluding spikes; NaN without points. */
  public double latestLevel() {
    return Math.exp(latestLogs().mean());
  }

  /**
   * The standard deviation of the logarithms since the latest change, in percent, excluding spikes.
   * NaN for fewer than two points.
   */
  public double latestNoisePct() {
    return 100 * latestLogs().standardDeviation();
  }

  private Sample latestLogs() {
    return Sample.of(logs(latestChange().map(TrendChange::index).orElse(0), points.size()));
  }

  /** The events close enough to a change to be its possible cause. */
  public List<TrendEvent> eventsNear(TrendChange change) {
    return events.stream().filter(e -> Math.abs(e.index() - change.index()) <= NEAR).toList();
  }
}
