package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.ScenarioSummary;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.compare.RowPattern;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.internal.WalCounter;

/** Groups the rows of results into series, and analyzes each series. */
final class SeriesBuilder {

  /** Identifies a row across results. */
  private record RowKey(TestBed bed, List<Optional<String>> keys, String targets) {}

  /**
   * One row as measured in one result.
   *
   * @param summary empty for a capacity search
   * @param value returns a metric's value; empty if it is missing or based on too few requests
   */
  private record Measured(
      ResultSummary result,
      Scenario scenario,
      boolean valid,
      Optional<ScenarioSummary> summary,
      Function<TrendMetric, OptionalDouble> value) {
    List<String> changesTo(Measured next) {
      boolean same =
          Objects.equals(scenario, next.scenario)
              && Objects.equals(result.environment(), next.result.environment());
      return same
          ? List.of()
          : RunConditions.of(result.environment(), scenario)
              .changesTo(RunConditions.of(next.result.environment(), next.scenario));
    }
  }

  private record Labelled(TestBed bed, String label, List<Measured> row, boolean capacity) {}

  private final TrendSettings settings;
  private final Map<RowKey, List<Measured>> rows = new LinkedHashMap<>();

  /** Caches rows by scenario, because keys are slow to build and most results share scenarios. */
  private final Map<TestBed, IdentityHashMap<Scenario, List<Measured>>> byScenario =
      new HashMap<>();

  /** The newest result per test bed, so that a result from elsewhere cannot hide a regression. */
  private final Map<TestBed, ResultSummary> newest = new LinkedHashMap<>();

  private SeriesBuilder(TrendSettings settings) {
    this.settings = settings;
  }

  /** Builds the series from results in chronological order. */
  static List<TrendSeries> build(List<ResultSummary> results, TrendSettings settings) {
    SeriesBuilder builder = new SeriesBuilder(settings);
    results.forEach(builder::add);
    return builder.series();
  }

  private void add(ResultSummary result) {
    TestBed bed = TestBed.of(result);
    newest.put(bed, result);
    if (!result.searches().isEmpty()) {
      // the rows of a capacity search are trial rates, which differ between searches
      SearchedCapacity.of(result).forEach(test -> add(bed, result, test));
      return;
    }
    IdentityHashMap<Scenario, List<Measured>> ofBed =
        byScenario.computeIfAbsent(bed, first -> new IdentityHashMap<>());
    for (ScenarioSummary row : result.scenarios()) {
      ofBed
          .computeIfAbsent(row.scenario(), first -> row(new RowKey(bed, keys(first, Set.of()), "")))
          .add(
              new Measured(
                  result,
                  row.scenario(),
                  row.verdict().valid(),
                  Optional.of(row),
                  metric -> metric.of(row)));
    }
  }

  private void add(TestBed bed, ResultSummary result, SearchedCapacity test) {
    row(new RowKey(bed, keys(test.scenario(), Set.of(ScenarioKey.RATE)), test.targets()))
        .add(
            new Measured(
                result,
                test.scenario(),
                test.ended(),
                Optional.empty(),
                metric -> test.holdsPerSec()));
  }

  private List<Measured> row(RowKey key) {
    return rows.computeIfAbsent(key, k -> new ArrayList<>());
  }

  private static List<Optional<String>> keys(Scenario scenario, Set<ScenarioKey> leftOut) {
    List<Optional<String>> keys = new ArrayList<>();
    for (ScenarioKey key : ScenarioKey.values()) {
      keys.add(leftOut.contains(key) ? Optional.empty() : key.of(scenario));
    }
    return keys;
  }

  private List<TrendSeries> series() {
    Map<TestBed, Map<RowKey, List<Measured>>> ofBeds = new LinkedHashMap<>();
    rows.forEach(
        (key, row) ->
            ofBeds.computeIfAbsent(key.bed(), bed -> new LinkedHashMap<>()).put(key, row));
    List<Labelled> labelled = new ArrayList<>();
    ofBeds.forEach((bed, ofBed) -> labelled.addAll(labelled(bed, ofBed)));
    RowPattern.requireMatches(settings.rows(), labelled.stream().map(Labelled::label).toList());
    return labelled.stream()
        .filter(row -> RowPattern.chooses(settings.rows(), row.label()))
        .flatMap(row -> metrics(row).map(metric -> series(row, metric)))
        .filter(series -> !series.points().isEmpty() || !settings.optional(series.metric()))
        .toList();
  }

  /** The metrics to analyze. Capacity is included only if a throughput metric is selected. */
  private Stream<TrendMetric> metrics(Labelled row) {
    boolean throughput =
        settings.metrics().stream()
            .anyMatch(metric -> metric.metric().unit() == Metric.Unit.OPS_PER_SEC);
    return row.capacity()
        ? Stream.of(SearchedCapacity.CAPACITY).filter(metric -> throughput)
        : settings.metrics().stream();
  }

  private static List<Labelled> labelled(TestBed bed, Map<RowKey, List<Measured>> ofBed) {
    boolean capacity = ofBed.keySet().stream().anyMatch(key -> !key.targets().isEmpty());
    RowLabels labels =
        RowLabels.ofScenarios(
            ofBed.values().stream().map(SeriesBuilder::last).toList(),
            capacity ? Set.of(ScenarioKey.RATE) : Set.of());
    List<Labelled> labelled = new ArrayList<>();
    ofBed.forEach(
        (key, row) -> {
          String label = (labels.of(last(row)) + " " + key.targets()).strip();
          labelled.add(new Labelled(bed, label, row, capacity));
        });
    return labelled;
  }

  private static Scenario last(List<Measured> row) {
    return row.get(row.size() - 1).scenario();
  }

  private TrendSeries series(Labelled labelled, TrendMetric metric) {
    List<Measured> row = labelled.row();
    TestBed bed = labelled.bed();
    Measured last = row.get(row.size() - 1);
    TrendMetric scored =
        metric.atEqualWork(
            row.stream().filter(Measured::valid).flatMap(measured -> measured.summary().stream()));
    List<ResultSummary> results = new ArrayList<>();
    double[] values = new double[row.size()];
    List<TrendEvent> events = new ArrayList<>();
    int invalid = 0;
    int unsupported = 0;
    Measured before = null;
    boolean doubled = WalCounter.doubled(metric.metric(), last.result().environment());
    for (Measured measured : row) {
      OptionalDouble value = measured.value().apply(scored);
      if (!measured.valid()) {
        invalid++;
      } else if (value.isEmpty()
          || WalCounter.doubled(metric.metric(), measured.result().environment()) != doubled) {
        unsupported++;
      } else {
        if (before != null) {
          for (String text : before.changesTo(measured)) {
            events.add(new TrendEvent(results.size(), text));
          }
        }
        values[results.size()] = value.getAsDouble();
        results.add(measured.result());
        before = measured;
      }
    }
    List<TrendPoint> points = new SeriesPoints(results, values);
    SeriesAnalysis analysis = SeriesAnalysis.of(points, metric.metric(), settings.limits());
    ResultSummary newestThere = newest.getOrDefault(bed, last.result());
    boolean current = last.result().id().equals(newestThere.id());
    return new TrendSeries(
        labelled.label(),
        last.scenario(),
        metric.metric(),
        bed,
        current,
        points,
        invalid,
        unsupported,
        analysis.changes(),
        analysis.spikes(),
        events);
  }
}
