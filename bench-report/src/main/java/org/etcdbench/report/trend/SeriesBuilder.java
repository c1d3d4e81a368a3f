package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.MethodRevisions;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.ScenarioSummary;
import org.etcdbench.core.result.SetupDifferences;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.compare.RowPattern;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.SideBySide;
import org.etcdbench.report.metric.WalCounter;
import org.etcdbench.report.util.Groups;

/** Groups the rows of results into series, and analyzes each series. */
final class SeriesBuilder {

  /** Identifies a row across results. */
  private record RowKey(TestBed bed, List<Optional<String>> keys, String targets) {}

  private record Labelled(TestBed bed, String label, List<MeasuredRow> row, boolean capacity) {}

  private final TrendSettings settings;
  private final Set<String> acceptedIds;
  private final Map<RowKey, List<MeasuredRow>> rows = new LinkedHashMap<>();

  /** Caches rows by scenario, because keys are slow to build and most results share scenarios. */
  private final Map<TestBed, IdentityHashMap<Scenario, List<MeasuredRow>>> byScenario =
      new HashMap<>();

  /**
   * For each test bed, the IDs of its newest result with a valid test and of any later ones. So
   * neither a result from elsewhere nor an invalid one can hide a regression.
   */
  private final Map<TestBed, Set<String>> newest = new HashMap<>();

  private SeriesBuilder(TrendSettings settings, Set<String> acceptedIds) {
    this.settings = settings;
    this.acceptedIds = acceptedIds;
  }

  /** Builds the series from results in chronological order. */
  static List<TrendSeries> build(
      List<ResultSummary> results,
      TrendSettings settings,
      SetupDifferences differences,
      Set<String> acceptedOrigins) {
    Pairs pairs = new Pairs(results);
    List<ResultSummary> followed = pairs.followed();
    // a pair is compared with its own reference, and accepted by moving that
    List<ResultSummary> alone = followed.stream().filter(one -> pairs.of(one).isEmpty()).toList();
    Map<String, TestBed> beds = new HashMap<>();
    Groups.by(alone, TestBed::of)
        .forEach(
            (bed, ofBed) -> {
              Map<String, String> setups = Setups.names(ofBed, differences);
              ofBed.forEach(
                  one -> beds.put(one.id(), bed.withSetup(setups.getOrDefault(one.id(), ""))));
            });
    SeriesBuilder builder =
        new SeriesBuilder(
            settings,
            alone.stream()
                .filter(one -> acceptedOrigins.contains(one.originId()))
                .map(ResultSummary::id)
                .collect(Collectors.toSet()));
    for (ResultSummary result : followed) {
      Optional<Pairs.Pair> pair = pairs.of(result);
      builder.add(
          pair.map(TestBed::of).orElseGet(() -> Objects.requireNonNull(beds.get(result.id()))),
          result,
          pair);
    }
    return builder.series();
  }

  private void add(TestBed bed, ResultSummary result, Optional<Pairs.Pair> pair) {
    Set<String> newestIds = newest.computeIfAbsent(bed, first -> new HashSet<>());
    if (result.scenarios().stream().anyMatch(row -> row.verdict().valid())) {
      newestIds.clear();
    }
    newestIds.add(result.id());
    if (result.kind() == ResultKind.CAPACITY) {
      // the rows of a capacity search are trial rates, which differ between searches
      SearchedCapacity.of(result).forEach(test -> add(bed, result, test));
      return;
    }
    IdentityHashMap<Scenario, List<MeasuredRow>> ofBed =
        byScenario.computeIfAbsent(bed, first -> new IdentityHashMap<>());
    Optional<ReferenceBuild> reference = pair.map(both -> ReferenceBuild.of(both.reference()));
    for (int i = 0; i < result.scenarios().size(); i++) {
      ScenarioSummary row = result.scenarios().get(i);
      int index = i;
      Optional<PairedRow> paired =
          pair.map(both -> new PairedRow(both, reference.orElseThrow(), index));
      ofBed
          .computeIfAbsent(row.scenario(), first -> row(new RowKey(bed, keys(first, Set.of()), "")))
          .add(
              new MeasuredRow(
                  result,
                  row.scenario(),
                  row.verdict().valid() && paired.map(PairedRow::validReference).orElse(true),
                  Optional.of(row),
                  metric -> metric.of(row),
                  paired));
    }
  }

  private void add(TestBed bed, ResultSummary result, SearchedCapacity test) {
    row(new RowKey(bed, keys(test.scenario(), Set.of(ScenarioKey.RATE)), test.targets()))
        .add(
            new MeasuredRow(
                result,
                test.scenario(),
                test.ended(),
                Optional.empty(),
                metric -> test.holdsPerSec(),
                Optional.empty()));
  }

  private List<MeasuredRow> row(RowKey key) {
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
    Map<TestBed, Map<RowKey, List<MeasuredRow>>> ofBeds = new LinkedHashMap<>();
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
        : settings.metrics().stream().filter(metric -> suits(metric, row));
  }

  /** By default, builds that were loaded side by side get the metrics that the gate checks. */
  private boolean suits(TrendMetric metric, Labelled row) {
    MeasuredRow last = row.row().get(row.row().size() - 1);
    return last.paired().isEmpty()
        || !settings.metrics().equals(TrendMetric.defaults())
        || SideBySide.of(last.result().environment())
            .map(builds -> builds.metrics(last.scenario(), SideBySide.DEFAULT_METRICS))
            .map(suitable -> suitable.contains(metric.metric()))
            .orElse(true);
  }

  private static List<Labelled> labelled(TestBed bed, Map<RowKey, List<MeasuredRow>> ofBed) {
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

  private static Scenario last(List<MeasuredRow> row) {
    return row.get(row.size() - 1).scenario();
  }

  private TrendSeries series(Labelled labelled, TrendMetric metric) {
    List<MeasuredRow> row = labelled.row();
    TestBed bed = labelled.bed();
    MeasuredRow last = row.get(row.size() - 1);
    boolean paired = bed.side().isPresent();
    TrendMetric scored = paired ? metric : atEqualWork(metric, row);
    List<MeasuredRow> kept = new ArrayList<>();
    double[] values = new double[row.size()];
    List<PairRatio> ratios = new ArrayList<>();
    List<TrendEvent> events = new ArrayList<>();
    int invalid = 0;
    int unsupported = 0;
    boolean doubled = WalCounter.doubled(metric.metric(), last.result().environment());
    for (MeasuredRow measured : row) {
      OptionalDouble value = measured.value().apply(scored);
      Optional<PairRatio> ratio =
          measured.paired().filter(both -> measured.valid()).flatMap(both -> both.ratio(metric));
      if (!measured.valid()) {
        invalid++;
      } else if (value.isEmpty()
          || (paired && ratio.isEmpty())
          || WalCounter.doubled(metric.metric(), measured.result().environment()) != doubled) {
        unsupported++;
      } else {
        List<String> changes =
            kept.isEmpty() ? List.of() : kept.get(kept.size() - 1).changesTo(measured);
        changes.forEach(text -> events.add(new TrendEvent(kept.size(), text)));
        ratio.ifPresent(ratios::add);
        values[kept.size()] = value.getAsDouble();
        kept.add(measured);
      }
    }
    List<TrendPoint> points =
        new SeriesPoints(kept.stream().map(MeasuredRow::result).toList(), values, ratios);
    Stretches stretches = paired ? byReference(ratios) : byMethod(kept);
    SeriesAnalysis analysis =
        SeriesAnalysis.of(points, stretches, metric.metric(), settings.limits(), acceptedIds);
    boolean current = newest.getOrDefault(bed, Set.of()).contains(last.result().id());
    return new TrendSeries(
        labelled.label(),
        last.scenario(),
        metric.metric(),
        bed,
        current,
        points,
        stretches,
        invalid,
        unsupported,
        analysis.changes(),
        analysis.spikes(),
        events,
        analysis.counted(),
        analysis.standing());
  }

  private static TrendMetric atEqualWork(TrendMetric metric, List<MeasuredRow> row) {
    return metric.atEqualWork(
        row.stream().filter(MeasuredRow::valid).flatMap(measured -> measured.summary().stream()));
  }

  /** Both sides of a pair have the same method, so their ratio outlasts an upgrade. */
  private static Stretches byReference(List<PairRatio> ratios) {
    return Stretches.of(ratios.stream().map(PairRatio::reference).toList(), ReferenceBuild::sameAs);
  }

  private static Stretches byMethod(List<MeasuredRow> points) {
    return Stretches.of(
        points.stream()
            .map(point -> MethodRevisions.KNOWN.of(point.result().environment(), point.scenario()))
            .toList(),
        Integer::equals);
  }
}
