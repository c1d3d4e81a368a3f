package org.etcdbench.report.gate;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.RowPattern;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.Prediction;
import org.etcdbench.report.stats.Predictions;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.stats.RunScores;
import org.etcdbench.report.stats.StartSpread;

/**
 * Compares a result with earlier results, treating each result as one sample.
 *
 * <p>A regression must exceed the usual variation between results. Variation between runs
 * underestimates that, because the runs of a result share a process, a time of day and background
 * load. Interleaved results share these too, so {@link Gate} compares them by their runs.
 */
public final class ResultGate {
  private final GateBaseline baseline;
  private final BenchResult result;
  private final GateRules rules;
  private final StartSpreads spreads;
  private final List<Gate> pairs;
  private final LatestChanges levels;

  /**
   * Creates a gate for the matching rows.
   *
   * @param spreads the variation between results, where the user specified it
   * @param rows the rows to check; empty for all
   * @throws IllegalArgumentException if a pattern matches no row
   */
  public ResultGate(
      GateBaseline baseline,
      BenchResult result,
      GateRules rules,
      StartSpreads spreads,
      List<RowPattern> rows) {
    this.baseline = baseline;
    this.result = result;
    this.rules = rules;
    this.spreads = spreads;
    this.pairs = baseline.results().stream().map(of -> new Gate(of, result, rules, rows)).toList();
    this.levels = new LatestChanges(baseline.history(), result, rules.metrics());
  }

  /** A message if a valid result lacks baseline tests because its profile differs; else empty. */
  public List<String> ofAnotherProfile() {
    String before = baseline.newest().profile().name();
    boolean another = !before.equals(result.profile().name());
    return another && result.valid() && !newest().invalid().isEmpty()
        ? List.of(
            "the baseline "
                + baseline.newest().id()
                + " used profile "
                + before
                + ", but "
                + result.id()
                + " used "
                + result.profile().name())
        : List.of();
  }

  /** The reasons why the result cannot be judged and must not pass; empty if it is valid. */
  public List<String> invalid() {
    return newest().invalid();
  }

  /** The reasons why no baseline result is usable; empty if at least one is. */
  public List<String> invalidBaseline() {
    return usable().isEmpty() ? newest().invalidBaseline() : List.of();
  }

  private List<BenchResult> usable() {
    return pairs.stream()
        .filter(gate -> gate.invalidBaseline().isEmpty())
        .map(Gate::baseline)
        .toList();
  }

  /**
   * The differences that make the results incomparable. Empty for interleaved results, which differ
   * on purpose.
   */
  public List<String> mismatches() {
    return interleaved() ? List.of() : differences();
  }

  private boolean interleaved() {
    return baseline.results().size() == 1 && InterleavingCheck.of(baseline.newest(), result);
  }

  private List<String> differences() {
    Set<String> all = new LinkedHashSet<>();
    pairs.forEach(gate -> all.addAll(gate.comparability().mismatches()));
    return List.copyOf(all);
  }

  /** Differences from the newest baseline result that do not prevent a comparison. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(interleaved() ? differences() : List.of());
    notes.addAll(newest().comparability().notes());
    return notes;
  }

  private Gate newest() {
    return pairs.get(pairs.size() - 1);
  }

  /**
   * One metric of one test, with the results that form its baseline.
   *
   * @param asked the metric as the rules list it
   * @param metric the same metric at equal work
   */
  private record Figure(
      GatedRow row, ScenarioResult now, Metric asked, Metric metric, List<BenchResult> before) {
    List<List<Double>> scores() {
      return ResultGate.scores(before, now, metric);
    }

    /** The geometric mean over the baseline results. */
    double base() {
      return Math.exp(
          before.stream()
              .flatMap(of -> ResultGate.row(of, now).stream())
              .mapToDouble(of -> Math.log(metric.of(Measured.of(of))))
              .average()
              .orElse(Double.NaN));
    }
  }

  /** Judges the result. {@link #invalid} and {@link #invalidBaseline} must both be empty. */
  public GateReport judge() {
    if (interleaved()) {
      return newest().judge();
    }
    List<Figure> figures = new ArrayList<>();
    List<GatedErrors> errors = new ArrayList<>();
    List<Explainer> explainers = new ArrayList<>();
    Comparison comparison = newest().comparison();
    for (Comparison.Group group : comparison.shared().groups()) {
      ScenarioResult before = Gate.of(group, 0).get(0).result();
      ScenarioResult now = Gate.of(group, 1).get(0).result();
      List<ScenarioResult> earlier =
          usable().stream().flatMap(of -> row(of, now).stream()).toList();
      List<ScenarioResult> bases = earlier.isEmpty() ? List.of(before) : earlier;
      List<Metric> metrics = new Checks(rules, result).metrics(now, bases);
      GatedRow row =
          GatedRow.of(group.label(), bases, now, metrics, cost -> minBaselines(cost, bases.size()));
      row.checked(metrics).forEach(metric -> figures.add(figure(row, now, metric)));
      explainers.add(new Explainer(row, bases, now, false));
      errors.add(GatedErrors.of(row, before, now, rules.maxErrorRate()));
    }
    List<Prediction> predictions = figures.stream().map(this::prediction).toList();
    List<String> baselines = usable().stream().map(BenchResult::id).toList();
    List<GatedFigure> judged = judge(figures, predictions);
    return new GateReport(
        baselines.get(baselines.size() - 1),
        result.id(),
        result.profile().name(),
        rules,
        judged,
        errors,
        hint(predictions).orElse(null),
        Gate.labels(comparison.alone()),
        baselines,
        Explainer.explain(explainers, judged));
  }

  /** A cost that too few results have is skipped, so that the other metrics can still decide. */
  private int minBaselines(Metric cost, int baselines) {
    return spreads.of(cost).isPresent() ? 1 : Math.min(baselines, StartSpread.LEAST_RESULTS);
  }

  /** Limits the baseline to the results since the metric's latest confirmed change. */
  private Figure figure(GatedRow row, ScenarioResult now, Metric asked) {
    Stream<ScenarioResult> earlier = usable().stream().flatMap(of -> row(of, now).stream());
    Metric metric = asked.atEqualWork(Stream.concat(earlier, Stream.of(now)).toList());
    Instant since = levels.since(now.scenario(), metric);
    List<BenchResult> usable = with(now, metric, usable());
    List<BenchResult> before =
        usable.stream().filter(of -> !of.startedAt().isBefore(since)).toList();
    return new Figure(
        row,
        now,
        asked,
        metric,
        before.isEmpty() ? usable.subList(usable.size() - 1, usable.size()) : before);
  }

  private List<GatedFigure> judge(List<Figure> figures, List<Prediction> predictions) {
    Predictions together = new Predictions(predictions, GateRules.ALPHA_OF_RESULTS);
    List<GatedFigure> judged = new ArrayList<>();
    for (int i = 0; i < figures.size(); i++) {
      Candidate candidate = candidate(figures.get(i), predictions.get(i));
      double p = together.adjustedP(i);
      Decision decision = Decision.on(candidate, p, "may be restart noise");
      OptionalDouble visible = together.visible(i);
      judged.add(
          new GatedFigure(
              candidate,
              p,
              decision.verdict(),
              decision.reason(),
              null,
              visible.isPresent() ? visible.getAsDouble() : null));
    }
    return judged;
  }

  private Candidate candidate(Figure figure, Prediction prediction) {
    RatioEstimate estimate = prediction.estimate();
    double now = figure.metric().of(Measured.of(figure.now()));
    return new Candidate(
        figure.row(),
        new Difference(figure.asked(), figure.base(), now, estimate, ""),
        estimate,
        new RunScores(
            figure.before().stream().map(BenchResult::id).toList(),
            figure.scores().stream().map(Prediction::level).map(Math::exp).toList(),
            List.of(Math.exp(Prediction.level(figure.metric().supportedOverRuns(figure.now()))))),
        prediction.spread().deviation().orElse(Double.NaN),
        new Checks(rules, result).tolerance(figure.now(), figure.asked()));
  }

  private Prediction prediction(Figure figure) {
    List<Double> now = figure.metric().supportedOverRuns(figure.now());
    List<List<Double>> before = figure.scores();
    boolean peaks = figure.metric().aggregation() == Metric.Aggregation.MEAN_OF_PEAKS;
    RunPattern pattern = RunPattern.of(peaks ? before : List.of());
    return Prediction.of(
        before.stream().map(pattern::removedFrom).toList(),
        pattern.removedFrom(now),
        spread(figure));
  }

  private StartSpread spread(Figure figure) {
    Optional<StartSpread> given = spreads.of(figure.metric());
    if (given.isPresent()) {
      return given.get();
    }
    boolean enough = figure.before().size() >= StartSpread.LEAST_RESULTS;
    List<BenchResult> of =
        enough || baseline.others().isEmpty()
            ? figure.before()
            : with(figure.now(), figure.metric(), withOthers());
    return of.size() < StartSpread.LEAST_RESULTS
        ? new StartSpread.Unknown(of.size())
        : new StartSpread.Measured(
            of.stream().map(BenchResult::id).toList(),
            scores(of, figure.now(), figure.metric()).stream().map(Prediction::level).toList());
  }

  /** The usable baseline results, plus the others from the same environment. */
  private List<BenchResult> withOthers() {
    Map<String, BenchResult> all = new LinkedHashMap<>();
    usable().forEach(of -> all.put(of.id(), of));
    baseline.others().forEach(of -> all.putIfAbsent(of.id(), of));
    return List.copyOf(all.values());
  }

  /** The results in which every run of this row has the metric. */
  private static List<BenchResult> with(
      ScenarioResult row, Metric metric, List<BenchResult> results) {
    return results.stream()
        .filter(
            of ->
                scores(List.of(of), row, metric).stream()
                    .anyMatch(
                        scores ->
                            !scores.isEmpty()
                                && scores.stream().allMatch(s -> s > 0 && Double.isFinite(s))))
        .toList();
  }

  /** The scores of a row's runs in each of the results. */
  private static List<List<Double>> scores(
      List<BenchResult> results, ScenarioResult row, Metric metric) {
    return results.stream()
        .flatMap(of -> row(of, row).stream())
        .map(metric::supportedOverRuns)
        .toList();
  }

  private static Optional<ScenarioResult> row(BenchResult of, ScenarioResult row) {
    return of.scenarios().stream().filter(other -> other.keys().equals(row.keys())).findFirst();
  }

  /** Advice if there are too few results to estimate the variation between restarts. */
  private static Optional<String> hint(List<Prediction> predictions) {
    return predictions.stream()
        .map(Prediction::spread)
        .filter(StartSpread.Unknown.class::isInstance)
        .map(StartSpread.Unknown.class::cast)
        .max((a, b) -> Integer.compare(a.missing(), b.missing()))
        .map(ResultGate::hint);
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
