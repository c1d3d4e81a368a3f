package org.etcdbench.report.gate;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.StartSpread;
import org.etcdbench.report.trend.TestBed;
import org.etcdbench.report.trend.Trend;
import org.etcdbench.report.trend.TrendChange;
import org.etcdbench.report.trend.TrendMetric;
import org.etcdbench.report.trend.TrendSeries;
import org.etcdbench.report.trend.TrendSettings;

/**
 * Finds the time of each metric's latest change that {@code trend} confirms. A change counts once
 * enough results follow it to form a baseline, so that one found by chance suspends no check.
 */
final class LatestChanges {
  private record SeriesKey(List<Optional<String>> keys, String metric) {}

  private final Map<SeriesKey, Instant> since = new LinkedHashMap<>();

  /**
   * Analyzes the earlier results from the same test bed as {@code result}. Metrics that do not
   * support trends are treated as unchanged.
   */
  LatestChanges(List<ResultSummary> history, BenchResult result, List<Metric> metrics) {
    if (history.size() < TrendChange.POINTS_TO_CONFIRM + StartSpread.LEAST_RESULTS) {
      return;
    }
    TestBed bed = TestBed.of(ResultSummary.of(result));
    List<ResultSummary> sameBed =
        history.stream()
            .filter(earlier -> earlier.status() == BenchResult.Status.COMPLETE)
            .filter(earlier -> TestBed.of(earlier).equals(bed))
            .toList();
    List<TrendMetric> trendMetrics =
        TrendMetric.all().stream().filter(of -> metrics.contains(of.metric())).toList();
    if (sameBed.isEmpty() || trendMetrics.isEmpty()) {
      return;
    }
    TrendSettings settings =
        new TrendSettings(
            trendMetrics,
            new ArrayList<>(),
            TrendSettings.DEFAULT_P_VALUE,
            TrendSettings.DEFAULT_MIN_CHANGE_PCT);
    Trend.of(sameBed, settings).series().forEach(this::add);
  }

  private void add(TrendSeries series) {
    Optional<TrendChange> change =
        series.changes().stream()
            .filter(TrendChange::confirmed)
            .filter(one -> series.points().size() - one.index() >= StartSpread.LEAST_RESULTS)
            .reduce((earlier, later) -> later);
    change.ifPresent(
        of ->
            since.put(
                new SeriesKey(keys(series.scenario()), series.metric().name()),
                series.points().get(of.index()).startedAt()));
  }

  /** The time of the latest confirmed change, or {@link Instant#MIN} if there is none. */
  Instant since(Scenario row, Metric metric) {
    return since.getOrDefault(new SeriesKey(keys(row), metric.name()), Instant.MIN);
  }

  private static List<Optional<String>> keys(Scenario row) {
    return Arrays.stream(ScenarioKey.values()).map(key -> key.of(row)).toList();
  }
}
