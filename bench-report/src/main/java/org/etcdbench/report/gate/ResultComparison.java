package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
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
import org.etcdbench.report.util.Groups;

/** Judges a valid result by the level and variation of each metric in earlier results. */
final class ResultComparison {
  private final GateBaseline baseline;
  private final List<BenchResult> usable;
  private final BenchResult result;
  private final GateRules rules;
  private final StartSpreads spreads;
  private final Checks checks;

  /** The usable results and the baseline's others, oldest first. */
  private final List<BenchResult> earlier;

  private final IdentityHashMap<BenchResult, Map<List<Optional<String>>, ScenarioResult>>
      rowsByKeys = new IdentityHashMap<>();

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
    Map<String, BenchResult> byId = new LinkedHashMap<>();
    Stream.concat(usable.stream(), baseline.others().stream())
        .forEach(one -> byId.putIfAbsent(one.id(), one));
    this.earlier =
        byId.values().stream().sorted(Comparator.comparing(BenchResult::startedAt)).toList();
  }

  /**
   * A test that both sides have.
   *
   * @param metrics those that are checked, or that have a lower bound
   * @param newest the test in the newest baseline result
   */
  private record Test(
      GatedRow row, List<Metric> metrics, ScenarioResult now, ScenarioResult newest) {}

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
                      history.rules().given().or(level::spread).or(history::anySpread)))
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
    List<Metric> metrics =
        tests.stream().flatMap(one -> one.metrics().stream()).distinct().toList();
    LatestChanges changes = new LatestChanges(baseline.history(), result, metrics);
    List<Figure> figures =
        tests.stream()
            .flatMap(test -> test.metrics().stream().map(metric -> figure(test, metric, changes)))
            .toList();
    Replay.run(figures.stream().map(Figure::history).toList(), ids(earlier.stream()));
    return report(comparison, tests, figures);
  }

  private Test test(Comparison.Group group, Set<String> parts) {
    ScenarioResult newest = Gate.of(group, 0).get(0).result();
    ScenarioResult now = Gate.of(group, 1).get(0).result();
    List<ScenarioResult> bases = rows(usable, now, newest);
    List<Metric> metrics = checks.metrics(now, bases);
    GatedRow row =
        GatedRow.of(
            group.label(),
            parts,
            bases,
            now,
            metrics,
            metric -> minBaselines(metric, bases.size()));
    return new Test(row, row.judged(metrics, bases, now), now, newest);
  }

  /** The test's rows in these results, or else the given one. */
  private List<ScenarioResult> rows(
      List<BenchResult> results, ScenarioResult test, ScenarioResult fallback) {
    List<ScenarioResult> rows = results.stream().flatMap(one -> row(one, test).stream()).toList();
    return rows.isEmpty() ? List.of(fallback) : rows;
  }

  /** The result's row of the same test. */
  private Optional<ScenarioResult> row(BenchResult of, ScenarioResult test) {
    return Optional.ofNullable(
        rowsByKeys
            .computeIfAbsent(
                of,
                any ->
                    of.scenarios().stream()
                        .collect(
                            Collectors.toMap(
                                ScenarioResult::keys, row -> row, (first, later) -> first)))
            .get(test.keys()));
  }

  /** A metric that too few results have is skipped, so that the others can still decide. */
  private int minBaselines(Metric metric, int baselines) {
    return spreads.of(metric).isPresent() ? 1 : Math.min(baselines, StartSpread.LEAST_RESULTS);
  }

  private Figure figure(Test test, Metric asked, LatestChanges changes) {
    ScenarioResult now = test.now();
    Metric metric =
        asked.atEqualWork(
            Stream.concat(rows(usable, now, test.newest()).stream(), Stream.of(now)).toList());
    double tolerance = checks.tolerance(now, asked);
    MetricHistory history =
        new MetricHistory(
            new MetricHistory.Rules(
                metric, tolerance, spreads.of(metric), isFixed() ? earlier.size() : usable.size()),
            observations(earlier, now, metric),
            changes.since(now.scenario(), metric));
    return new Figure(
        test,
        asked,
        metric.lowerBound(),
        history,
        isFixed()
            ? Optional.of(Level.of(observations(usable, now, metric), tolerance))
            : Optional.empty());
  }

  private boolean isFixed() {
    return baseline.history().isEmpty();
  }

  private List<Observation> observations(
      List<BenchResult> results, ScenarioResult now, Metric metric) {
    return results.stream()
        .flatMap(one -> Observation.of(one, row(one, now), now, metric).stream())
        .toList();
  }

  private GateReport report(Comparison comparison, List<Test> tests, List<Figure> figures) {
    List<Prediction> predictions = figures.stream().map(Figure::prediction).toList();
    Predictions together = new Predictions(predictions, GateRules.ALPHA_OF_RESULTS);
    List<GatedFigure> judged = new ArrayList<>();
    List<StartSpread> used = new ArrayList<>();
    for (int i = 0; i < figures.size(); i++) {
      GatedFigure figure =
          judge(figures.get(i), predictions.get(i), together.adjustedP(i), together.visible(i));
      if (figure.isReported()) {
        judged.add(figure);
        used.add(predictions.get(i).spread());
      }
    }
    Map<GatedRow, List<Figure>> byRow = Groups.by(figures, figure -> figure.test().row());
    Set<String> outliers = outliers(figures.stream());
    List<String> baselines = baselines(figures, outliers);
    return new GateReport(
        baselines.get(baselines.size() - 1),
        result.id(),
        result.profile().name(),
        rules,
        judged,
        tests.stream()
            .map(one -> GatedErrors.of(one.row(), one.newest(), one.now(), rules.maxErrorRate()))
            .toList(),
        hint(used).or(() -> LargeChanges.unconfirmed(judged)).orElse(null),
        Gate.labels(comparison.alone()),
        baselines,
        Explainer.explain(
            tests.stream()
                .map(test -> explainer(test, byRow.getOrDefault(test.row(), List.of())))
                .toList(),
            judged),
        ids(usable.stream().filter(one -> outliers.contains(one.id()))));
  }

  /** The results that the levels consist of. Outliers are named apart, unless all are. */
  private List<String> baselines(List<Figure> figures, Set<String> outliers) {
    Set<String> inLevels =
        figures.stream().flatMap(one -> one.level().ids().stream()).collect(Collectors.toSet());
    List<String> baselines =
        ids(
            earlier.stream()
                .filter(one -> inLevels.contains(one.id()) && !outliers.contains(one.id())));
    return baselines.isEmpty() ? ids(usable.stream()) : baselines;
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

  /** An outlier would hide what changed, as it would hide the regression. */
  private Explainer explainer(Test test, List<Figure> figures) {
    Set<String> outliers = outliers(figures.stream());
    List<BenchResult> others = usable.stream().filter(one -> !outliers.contains(one.id())).toList();
    return new Explainer(test.row(), rows(others, test.now(), test.newest()), test.now(), false);
  }

  private static GatedFigure judge(
      Figure figure, Prediction prediction, double adjustedP, OptionalDouble visible) {
    RatioEstimate estimate = prediction.estimate();
    Level level = figure.level();
    double now = figure.scored().of(Measured.of(figure.test().now()));
    Candidate candidate =
        new Candidate(
            figure.test().row(),
            new Difference(figure.asked(), level.value(), now, estimate, ""),
            estimate,
            new RunScores(
                level.ids(),
                level.results().stream().map(one -> Math.exp(one.level())).toList(),
                List.of(Math.exp(Prediction.level(figure.scores())))),
            prediction.spread().deviation().orElse(Double.NaN),
            figure.history().rules().tolerance());
    Decision decision = Decision.on(candidate, adjustedP, "may be restart noise");
    return new GatedFigure(
        candidate,
        adjustedP,
        decision.verdict(),
        decision.reason(),
        null,
        visible.isPresent() ? visible.getAsDouble() : null,
        level.range());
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
        + " earlier results from the same environment since the metric last changed, but there "
        + (spread.results() == 1 ? "is 1" : "are " + spread.results())
        + ". Collect "
        + spread.missing()
        + " more, or specify the variation with --start-spread";
  }
}
