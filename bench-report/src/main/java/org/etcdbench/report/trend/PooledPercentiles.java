package org.etcdbench.report.trend;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.ScenarioSummary;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.MetricNames;
import org.etcdbench.report.util.Groups;

/** Finds the percentiles that a whole result has enough requests for, but one run has not. */
final class PooledPercentiles {
  private PooledPercentiles() {}

  /** Names them, because {@code gate} declines them; empty if there are none. */
  static String sentence(Trend trend) {
    Map<String, ResultSummary> results = new HashMap<>();
    trend.results().forEach(result -> results.put(result.id(), result));
    List<TrendSeries> pooled =
        trend.series().stream().filter(series -> isPooled(series, results)).toList();
    if (pooled.isEmpty()) {
      return "";
    }
    return "The runs of each result are pooled for "
        + Words.list(
            Groups.map(
                pooled,
                series -> MetricNames.of(series.metric()),
                (name, tests) -> name + " of " + Units.count(tests.size(), "test")))
        + ". One run has too few requests, so gate does not check that.";
  }

  /** Judges by the latest result. */
  private static boolean isPooled(TrendSeries series, Map<String, ResultSummary> results) {
    if (!series.current()
        || series.points().isEmpty()
        || series.metric().aggregation() != Metric.Aggregation.QUANTILE) {
      return false;
    }
    TrendPoint latest = series.points().get(series.points().size() - 1);
    return Stream.ofNullable(results.get(latest.resultId()))
        .flatMap(result -> result.scenarios().stream())
        .anyMatch(
            row ->
                row.scenario().equals(series.scenario())
                    && requestsPerRun(row) < series.metric().leastOk());
  }

  /** A summary has no runs, so this follows from their planned length. */
  private static long requestsPerRun(ScenarioSummary row) {
    int iterations = row.scenario().measurement().count();
    IterationLength length = row.scenario().measurement().length();
    if (length instanceof IterationLength.Time time) {
      return Math.round(
          row.successesPerSec() * iterations * time.duration().toNanos() / Units.NS_PER_S);
    }
    return length instanceof IterationLength.Requests requests
        ? iterations * requests.count()
        : row.latency().count();
  }
}
