package org.etcdbench.report.trend;

import com.google.common.primitives.ImmutableIntArray;
import com.google.common.primitives.Ints;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.Sample;

/**
 * One metric of one row over time, on one test bed. All lists are chronological. In a series of
 * pairs, the levels of changes and spikes are {@linkplain TrendPoint#score ratios}.
 *
 * @param row the row label
 * @param scenario the most recently measured scenario of the row
 * @param current whether the test bed's newest result has this row
 * @param invalid the number of results omitted because the row was invalid
 * @param unsupported the number of results omitted because the value was missing, based on too few
 *     requests, or counted differently by an etcd version other than the latest
 * @param countedPoints the indices of the points that decide the standing, in ascending order; the
 *     others have another reference or method
 */
public record TrendSeries(
    String row,
    Scenario scenario,
    Metric metric,
    TestBed bed,
    boolean current,
    List<TrendPoint> points,
    Stretches stretches,
    int invalid,
    int unsupported,
    List<TrendChange> changes,
    List<TrendSpike> spikes,
    List<TrendEvent> events,
    List<Integer> countedPoints,
    Standing standing) {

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
    countedPoints = ImmutableIntArray.copyOf(countedPoints).asList();
  }

  /** Whether the series follows the ratio of a build to its reference. */
  public boolean paired() {
    return bed.side().isPresent();
  }

  /** The indices of the first points with a new reference. */
  public List<Integer> referenceChanges() {
    return paired() ? stretches.restarts() : List.of();
  }

  private int[] counted() {
    return Ints.toArray(countedPoints);
  }

  /** Whether a change is a loss that a user accepted. */
  boolean accepted(TrendChange change) {
    return change.meaning() == TrendChange.Meaning.WORSE
        && change.index() < standing.acceptedUpTo();
  }

  private List<TrendChange> changesAmong(int[] indices) {
    return changes.stream()
        .filter(change -> Arrays.binarySearch(indices, change.index()) >= 0)
        .toList();
  }

  private List<TrendChange> openChanges() {
    return changesAmong(counted());
  }

  /** The latest change; empty if the points that count have none. */
  public Optional<TrendChange> latestChange() {
    return openChanges().stream().reduce((a, b) -> b);
  }

  /** Like {@link #latestChange}, among the confirmed changes. */
  public Optional<TrendChange> latestConfirmed() {
    return openChanges().stream().filter(TrendChange::confirmed).reduce((a, b) -> b);
  }

  /** The index of the first point of each level: at the start, a change or a restart. */
  public List<Integer> levelStarts() {
    return Stream.of(
            Stream.of(0), changes.stream().map(TrendChange::index), stretches.restarts().stream())
        .flatMap(indices -> indices)
        .distinct()
        .sorted()
        .toList();
  }

  /** The results between which the change or final spike at this index began. */
  ChangeWindow window(int index) {
    int[] comparable = stretches.comparableWith(index);
    List<Integer> starts = changesAmong(comparable).stream().map(TrendChange::index).toList();
    int from = starts.stream().filter(start -> start < index).reduce(0, Math::max);
    int to = starts.stream().filter(start -> start > index).reduce(points.size(), Math::min);
    int[] earlier = usual(comparable, from, index);
    int[] later = usual(comparable, index, to);
    if (earlier.length == 0 || later.length == 0) {
      return new ChangeWindow(end(index - 1), end(index));
    }
    int[] both = Ints.concat(earlier, later);
    PlausibleStarts range = PlausibleStarts.of(logs(both), earlier.length);
    return new ChangeWindow(end(both[range.lastBefore()]), end(both[range.firstAfter()]));
  }

  private ChangeWindow.End end(int index) {
    TrendPoint point = points.get(index);
    return new ChangeWindow.End(point.resultId(), point.startedAt(), point.gitSha());
  }

  private double[] logs(int from, int to) {
    return logs(usual(counted(), from, to));
  }

  private double[] logs(int[] indices) {
    return Arrays.stream(indices).mapToDouble(i -> Math.log(points.get(i).score())).toArray();
  }

  /** The indices in a range, without spikes. A final spike is kept: it may start a level. */
  private int[] usual(int[] indices, int from, int to) {
    Set<Integer> outlier =
        spikes.stream()
            .filter(spike -> !spike.last())
            .map(TrendSpike::index)
            .collect(Collectors.toSet());
    return Arrays.stream(indices)
        .filter(i -> i >= from && i < to && !outlier.contains(i))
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
