package org.etcdbench.report.gate;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.Prediction;
import org.etcdbench.report.stats.Predictions;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.stats.RunScores;
import org.etcdbench.report.stats.StartSpread;

/** Judges a valid result by the level and variation of each metric in earlier results. */
final class ResultComparison {
  private final GateBaseline baseline;
  private final List<BenchResult> usable;
  private final BenchResult result;
  private final GateRules rules;
  private final StartSpreads spreads;
  private final Checks checks;

  /** The rows of each usable result. */
  private final List<BaselineRows> usableRows;

  /**
   * Prepares the comparison.
   *
   * @param usable the baseline's valid results, at least one
   */
  ResultComparison(
      GateBaseline baseline,
      List<BenchResult> usable,
      BenchResult result,
      GateRules rules,
      StartSpreads spreads) {
    this.baseline = baseline;
    this.usable = usable;
    this.result = result;
    this.rules = rules;
    this.spreads = spreads;
    this.checks = new Checks(rules, result);
    this.usableRows = usable.stream().map(BaselineRows::of).toList();
  }

  /**
   * A test that both sides have.
   *
   * @param metrics those that are checked, or that have a lower bound
   * @param newest the test in the newest baseline result
   * @param bases the test in the usable results, or else in the newest one
   */
  private record Test(
      GatedRow row,
      List<Metric> metrics,
      ScenarioResult now,
      ScenarioResult newest,
      List<ScenarioResult> bases) {

    /** The metric at the work that this test and its bases have in common. */
    Metric atEqualWork(Metric asked, List<ScenarioResult> others) {
      return asked.atEqualWork(Stream.concat(bases.stream(), Stream.of(now)).toList(), others);
    }
  }

  /** Collects one metric of one test from the earlier results. */
  private record Series(Test test, Metric asked, List<Observation> observations) {
    void add(BenchResult earlier, BaselineRows rows) {
      Optional<ScenarioResult> row = rows.like(test.now());
      Metric metric = test.atEqualWork(asked, row.stream().toList());
      Observation.of(earlier, row, test.now(), metric).ifPresent(observations::add);
    }
  }

  /**
   * One metric of one test.
   *
   * @param asked the metric as the rules list it
   * @param scored the same metric at equal work, or its lower bound
   * @param chosen the level of a baseline that the user fixed
   */
  private record Figure(
      Test test, Metric asked, Metric scored, MetricHistory history, Optional<Level> chosen) {
    Level level() {
      return chosen.orElseGet(history::level);
    }

    /** The results that show the usual range. */
    Level usual() {
      return chosen.orElseGet(history::settled);
    }

    List<Double> scores() {
      return scored.supportedOverRuns(test.now());
    }

    Prediction prediction() {
      return chosen
          .map(
              level ->
                  history.predict(
                      level,
                      scores(),
                      history.rules().given().or(level::spread).or(history::spread)))
          .orElseGet(() -> history.predict(scores()));
    }
  }

  /**
   * Judges the tests.
   *
   * @param comparison pairs the tests of the newest baseline result with those of the result
   */
  GateReport judge(Comparison comparison) {
    List<Comparison.Group> groups = comparison.shared().groups();
    Set<String> parts = GatedRow.parts(groups);
    List<Test> tests = groups.stream().map(group -> test(group, parts)).toList();
    List<Series> series =
        tests.stream()
            .flatMap(
                test ->
                    test.metrics().stream().map(one -> new Series(test, one, new ArrayList<>())))
            .toList();
    List<String> earlier = new ArrayList<>();
    earlier()
        .forEachOrdered(
            one -> {
              earlier.add(one.id());
              BaselineRows rows = BaselineRows.of(one);
              series.forEach(of -> of.add(one, rows));
            });
    List<Figure> figures = series.stream().map(this::figure).toList();
    Replay.run(figures.stream().map(Figure::history).toList(), earlier);
    return report(comparison, tests, figures, earlier);
  }

  /** All earlier results, oldest first. The older ones of a folder are read one at a time. */
  private Stream<BenchResult> earlier() {
    List<BenchResult> others =
        baseline.source() instanceof GateBaseline.Fixed fixed ? fixed.others() : List.of();
    Map<String, BenchResult> byId = new LinkedHashMap<>();
    Stream.concat(usable.stream(), others.stream()).forEach(one -> byId.putIfAbsent(one.id(), one));
    return Stream.concat(
        baseline.older().stream().flatMap(one -> one.read().get().stream()),
        byId.values().stream().sorted(Comparator.comparing(BenchResult::startedAt)));
  }

  private Test test(Comparison.Group group, Set<String> parts) {
    ScenarioResult newest = Gate.of(group, 0).get(0).result();
    ScenarioResult now = Gate.of(group, 1).get(0).result();
    List<ScenarioResult> found = usableRows.stream().flatMap(of -> of.like(now).stream()).toList();
    List<ScenarioResult> bases = found.isEmpty() ? List.of(newest) : found;
    List<Metric> metrics = checks.metrics(now, bases);
    GatedRow row =
        GatedRow.of(
            group.label(),
            parts,
            bases,
            now,
            metrics,
            metric -> minBaselines(metric, bases.size()));
    return new Test(row, row.judged(metrics, bases, now), now, newest, bases);
  }

  /** A metric that too few results have is skipped, so that the others can still decide. */
  private int minBaselines(Metric metric, int baselines) {
    return spreads.of(metric).isPresent() ? 1 : Math.min(baselines, StartSpread.LEAST_RESULTS);
  }

  private Figure figure(Series series) {
    Test test = series.test();
    Metric metric = test.atEqualWork(series.asked(), List.of());
    double tolerance = checks.tolerance(test.now(), series.asked());
    int window = Math.max(usable.size(), StartSpread.LEAST_RESULTS);
    List<String> chosen = ids(usable.stream());
    return new Figure(
        test,
        series.asked(),
        metric.lowerBound(),
        new MetricHistory(
            new MetricHistory.Rules(metric, tolerance, spreads.of(metric), window),
            series.observations(),
            baseline.accepted()),
        baseline.isFixed()
            ? Optional.of(
                Level.of(
                    series.observations().stream()
                        .filter(one -> chosen.contains(one.result()))
                        .toList(),
                    tolerance))
            : Optional.empty());
  }

  private GateReport report(
      Comparison comparison, List<Test> tests, List<Figure> figures, List<String> earlier) {
    List<Prediction> predictions = figures.stream().map(Figure::prediction).toList();
    Predictions together = new Predictions(predictions, GateRules.ALPHA_OF_RESULTS);
    List<GatedFigure> judged = new ArrayList<>();
    List<Figure> reported = new ArrayList<>();
    List<StartSpread> used = new ArrayList<>();
    for (int i = 0; i < figures.size(); i++) {
      GatedFigure figure =
          judge(figures.get(i), predictions.get(i), together.adjustedP(i), together.visible(i));
      if (figure.isReported()) {
        judged.add(figure);
        reported.add(figures.get(i));
        used.add(predictions.get(i).spread());
      }
    }
    Set<String> outliers = outliers(figures.stream());
    List<String> baselines = baselines(figures, outliers, earlier);
    return new GateReport(
        baselines.get(baselines.size() - 1),
        result.id(),
        result.profile().name(),
        rules,
        judged,
        tests.stream()
            .map(one -> GatedErrors.of(one.row(), one.newest(), one.now(), rules.maxErrorRate()))
            .toList(),
        isAccepted() ? null : hint(used).or(() -> LargeChanges.unconfirmed(judged)).orElse(null),
        Gate.labels(comparison.alone()),
        baselines,
        Explainer.explain(explainers(reported, judged), judged),
        ids(usable.stream().filter(one -> outliers.contains(one.id()))),
        lossStatus(reported, judged));
  }

  private boolean isAccepted() {
    return baseline.accepted().contains(result.id());
  }

  private LossStatus lossStatus(List<Figure> figures, List<GatedFigure> judged) {
    if (isAccepted()) {
      return new LossStatus.Accepted();
    }
    List<Figure> failed =
        IntStream.range(0, figures.size())
            .filter(i -> judged.get(i).verdict() == GateVerdict.REGRESSION)
            .mapToObj(figures::get)
            .toList();
    return baseline.isFixed() || failed.isEmpty()
        ? LossStatus.NONE
        : new LossStatus.Open(
            failed.stream()
                .flatMap(figure -> figure.history().lossSince().stream())
                .min(Comparator.comparing(Observation::startedAt))
                .map(Observation::result)
                .orElse(result.id()));
  }

  /** The results that the levels consist of. Outliers are named apart, unless all are. */
  private List<String> baselines(List<Figure> figures, Set<String> outliers, List<String> earlier) {
    Set<String> inLevels =
        figures.stream().flatMap(one -> one.level().ids().stream()).collect(Collectors.toSet());
    List<String> baselines =
        earlier.stream().filter(id -> inLevels.contains(id) && !outliers.contains(id)).toList();
    List<String> all = earlier.stream().filter(inLevels::contains).toList();
    return Stream.of(baselines, all)
        .filter(ids -> !ids.isEmpty())
        .findFirst()
        .orElse(ids(usable.stream()));
  }

  private static List<String> ids(Stream<BenchResult> results) {
    return results.map(BenchResult::id).toList();
  }

  private static Set<String> outliers(Stream<Figure> figures) {
    return figures
        .flatMap(figure -> figure.level().outliers().stream())
        .map(Observation::result)
        .collect(Collectors.toSet());
  }

  /**
   * Explains each test that may be worse, by the baseline of its worst metric. An outlier would
   * hide what changed, as it would hide the regression.
   */
  private List<Explainer> explainers(List<Figure> figures, List<GatedFigure> judged) {
    Map<GatedRow, List<Figure>> byRow = new LinkedHashMap<>();
    IntStream.range(0, figures.size())
        .boxed()
        .sorted(Comparator.comparing(judged::get, Explainer.WORST_FIRST))
        .forEach(
            i -> {
              GatedRow row = figures.get(i).test().row();
              if (byRow.containsKey(row) || Explainer.isWorse(judged.get(i))) {
                byRow.computeIfAbsent(row, first -> new ArrayList<>()).add(figures.get(i));
              }
            });
    List<Test> tests = byRow.values().stream().map(own -> own.get(0).test()).toList();
    List<List<ScenarioResult>> rows =
        BaselineRows.read(baseline, byRow.values().stream().map(ResultComparison::wanted).toList());
    return Streams.zip(
            tests.stream(),
            rows.stream(),
            (test, bases) ->
                new Explainer(
                    test.row(),
                    bases.isEmpty() ? List.of(test.newest()) : bases,
                    test.now(),
                    false))
        .toList();
  }

  private static BaselineRows.Wanted wanted(List<Figure> worstFirst) {
    Set<String> outliers = outliers(worstFirst.stream());
    List<String> ids = worstFirst.get(0).level().ids();
    List<String> usual = ids.stream().filter(id -> !outliers.contains(id)).toList();
    return new BaselineRows.Wanted(worstFirst.get(0).test().now(), usual.isEmpty() ? ids : usual);
  }

  private GatedFigure judge(
      Figure figure, Prediction prediction, double adjustedP, OptionalDouble visible) {
    RatioEstimate estimate = prediction.estimate();
    Level usual = figure.usual();
    double now = figure.scored().of(Measured.of(figure.test().now()));
    Candidate candidate =
        new Candidate(
            figure.test().row(),
            new Difference(figure.asked(), figure.level().value(), now, estimate, ""),
            estimate,
            new RunScores(
                usual.ids(),
                usual.results().stream().map(one -> Math.exp(one.level())).toList(),
                List.of(Math.exp(Prediction.level(figure.scores())))),
            prediction.spread().deviation().orElse(Double.NaN),
            figure.history().rules().tolerance());
    boolean continuesLoss = !baseline.isFixed() && figure.history().continuesLoss(prediction);
    Decision decision = Decision.onResult(candidate, adjustedP, continuesLoss, isAccepted());
    return new GatedFigure(
        candidate,
        adjustedP,
        decision.verdict(),
        decision.reason(),
        null,
        visible.isPresent() ? visible.getAsDouble() : null,
        usual.range());
  }

  /** Advice if there are too few results to estimate the variation between restarts. */
  private static Optional<String> hint(List<StartSpread> spreads) {
    return spreads.stream()
        .filter(StartSpread.Unknown.class::isInstance)
        .map(StartSpread.Unknown.class::cast)
        .max(Comparator.comparingInt(StartSpread.Unknown::missing))
        .map(ResultComparison::hint);
  }

  private static String hint(StartSpread.Unknown spread) {
    return "estimating the variation between restarts needs at least "
        + StartSpread.LEAST_RESULTS
        + " earlier results from the same environment, but there "
        + (spread.results() == 1 ? "is 1" : "are " + spread.results())
        + ". Collect "
        + spread.missing()
        + " more, or specify the variation with --start-spread";
  }
}
