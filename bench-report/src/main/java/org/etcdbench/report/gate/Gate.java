package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.Comparability;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.ResumedStops;
import org.etcdbench.report.compare.RowPattern;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.stats.RunScores;
import org.etcdbench.report.stats.Sample;

/**
 * Checks that two results are comparable, then compares them run by run. Runs are treated as
 * independent samples, which holds if both sides were interleaved in one invocation. Use {@link
 * ResultGate} for results from separate invocations.
 */
public final class Gate {
  private final BenchResult baseline;
  private final BenchResult result;
  private final GateRules rules;
  private final Comparison comparison;

  /**
   * Creates a gate for the matching rows.
   *
   * @param rows the rows to check; empty for all
   * @throws IllegalArgumentException if a pattern matches no row
   */
  public Gate(BenchResult baseline, BenchResult result, GateRules rules, List<RowPattern> rows) {
    this(
        baseline,
        result,
        rules,
        Comparison.by(new ComparedKey.OfResult(), List.of(baseline, result)).withRows(rows));
  }

  private Gate(BenchResult baseline, BenchResult result, GateRules rules, Comparison comparison) {
    this.baseline = baseline;
    this.result = result;
    this.rules = rules;
    this.comparison = comparison;
  }

  /** The decision on the tests that are usable on both sides; empty if there are none. */
  public Optional<GateReport> judgeUsableTests() {
    List<Comparison.Group> usable =
        comparison.shared().groups().stream()
            .filter(
                group ->
                    group.rows().stream().allMatch(row -> problems(group.label(), row).isEmpty()))
            .toList();
    return usable.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Gate(
                    baseline,
                    result,
                    rules,
                    new Comparison(comparison.key(), comparison.values(), usable))
                .judge());
  }

  /** Whether the two results are comparable, and how their environments differ. */
  public Comparability comparability() {
    return new Comparability(List.of(baseline, result), comparison);
  }

  /** The reasons why the result cannot be judged and must not pass; empty if it is valid. */
  public List<String> invalid() {
    return invalid(() -> invalidBaseline().isEmpty() ? Optional.of(judge()) : Optional.empty());
  }

  /** Too few requests are no reason to refuse a result that fails even by its lower bounds. */
  List<String> invalid(Supplier<Optional<GateReport>> decision) {
    List<String> reasons = invalid(UnaryOperator.identity());
    boolean fails =
        !reasons.isEmpty()
            && invalid(Metric::lowerBound).isEmpty()
            && decision.get().filter(one -> one.verdict() == GateVerdict.REGRESSION).isPresent();
    return fails ? List.of() : reasons;
  }

  private List<String> invalid(UnaryOperator<Metric> scored) {
    Set<String> reasons = new LinkedHashSet<>();
    if (result.status() != BenchResult.Status.COMPLETE) {
      reasons.add(result.id() + " is not complete");
    }
    ResumedStops.objection(result.profile())
        .ifPresent(why -> reasons.add(result.id() + " " + why + "; measure again from the start"));
    for (Comparison.Group group : comparison.groups()) {
      List<Comparison.Row> own = of(group, 1);
      if (own.isEmpty()) {
        reasons.add(group.label() + ": in the baseline but not in this result");
      }
      own.forEach(row -> reasons.addAll(problems(group.label(), row, scored)));
    }
    if (comparison.groups().isEmpty()) {
      reasons.add("nothing was measured");
    }
    return List.copyOf(reasons);
  }

  /** The reasons why the baseline is unusable; empty if it is usable. */
  public List<String> invalidBaseline() {
    Set<String> reasons = new LinkedHashSet<>();
    if (baseline.status() != BenchResult.Status.COMPLETE) {
      reasons.add("the baseline " + baseline.id() + " is not complete");
    }
    ResumedStops.objection(baseline.profile())
        .ifPresent(why -> reasons.add("the baseline " + baseline.id() + " " + why));
    Comparison shared = comparison.shared();
    for (Comparison.Group group : shared.groups()) {
      of(group, 0)
          .forEach(
              row ->
                  problems(group.label(), row)
                      .forEach(problem -> reasons.add("baseline test " + problem)));
    }
    if (shared.groups().isEmpty()) {
      reasons.add("the baseline " + baseline.id() + " has none of these tests");
    }
    return List.copyOf(reasons);
  }

  BenchResult baseline() {
    return baseline;
  }

  Comparison comparison() {
    return comparison;
  }

  static List<String> labels(List<Comparison.Group> groups) {
    return groups.stream().map(Comparison.Group::label).toList();
  }

  /** The rows of a group from one source: 0 for the baseline, 1 for the result. */
  static List<Comparison.Row> of(Comparison.Group group, int source) {
    return group.rows().stream().filter(row -> row.source() == source).toList();
  }

  private List<String> problems(String label, Comparison.Row side) {
    return problems(label, side, UnaryOperator.identity());
  }

  private List<String> problems(String label, Comparison.Row side, UnaryOperator<Metric> scored) {
    ScenarioResult row = side.result();
    Checks checks = new Checks(rules, side.source() == 0 ? baseline : result);
    if (!row.verdict().valid()) {
      return List.of(label + ": " + row.verdict().label());
    }
    if (!row.measuredAnything()) {
      return List.of(label + ": nothing was measured");
    }
    List<String> problems = new ArrayList<>();
    // a test that lacks a percentile can still be judged by its other metrics
    List<Metric> supported =
        checks.metrics(row).stream()
            .filter(metric -> !GatedRow.tooFewRequests(metric, row))
            .filter(
                metric ->
                    metric.cost().isEmpty()
                        || GatedRow.inEveryRun(metric, row)
                        || checks.requires(row, metric))
            .filter(metric -> !metric.withheldBy(row.verdict()))
            .toList();
    for (Metric metric : supported.isEmpty() ? checks.metrics(row) : supported) {
      boolean known =
          scored.apply(metric).supportedOverRuns(row).stream()
              .allMatch(score -> score > 0 && Double.isFinite(score));
      if (metric.withheldBy(row.verdict())) {
        problems.add(
            label + ": " + metric.name() + " is withheld because of load generator delays");
      } else if (!known) {
        problems.add(
            label + ": a run has no " + metric.name() + ", or too few requests to compute it");
      }
    }
    return problems;
  }

  /** Judges the result. {@link #invalid} and {@link #invalidBaseline} must both be empty. */
  public GateReport judge() {
    List<Candidate> candidates = new ArrayList<>();
    List<GatedErrors> errors = new ArrayList<>();
    List<Explainer> explainers = new ArrayList<>();
    Set<GatedRow> coarse = new HashSet<>();
    List<GatedFigure> waiting = new ArrayList<>();
    Checks checks = new Checks(rules, result);
    List<Comparison.Group> groups = comparison.shared().groups();
    Set<String> parts = GatedRow.parts(groups);
    for (Comparison.Group group : groups) {
      ScenarioResult base = of(group, 0).get(0).result();
      ScenarioResult other = of(group, 1).get(0).result();
      List<Metric> metrics = checks.metrics(other, List.of(base));
      GatedRow row = GatedRow.of(group.label(), parts, List.of(base), other, metrics, metric -> 1);
      row.judged(metrics, List.of(base), other)
          .forEach(metric -> candidates.add(candidate(checks, row, base, other, metric)));
      if (checks.watchesMedian(other)) {
        doubledMedian(checks, row, base, other).ifPresent(waiting::add);
      }
      if (checks.coarse(other)) {
        coarse.add(row);
      }
      errors.add(GatedErrors.of(row, base, other, rules.maxErrorRate()));
      explainers.add(new Explainer(row, List.of(base), other, true));
    }
    Family family = new Family(candidates);
    List<GatedFigure> figures =
        new ArrayList<>(
            new CoarseTests(coarse)
                .judge(family.judge().stream().filter(GatedFigure::isReported).toList()));
    figures.addAll(waiting);
    Map<GatedRow, Integer> places = new HashMap<>();
    errors.forEach(one -> places.putIfAbsent(one.row(), places.size()));
    figures.sort(
        Comparator.comparingInt(figure -> places.getOrDefault(figure.candidate().row(), 0)));
    return new GateReport(
        baseline.id(),
        result.id(),
        result.profile().name(),
        rules,
        figures,
        errors,
        family.hopeless().or(() -> LargeChanges.unconfirmed(figures)).orElse(null),
        labels(comparison.alone()),
        List.of(baseline.id()),
        Explainer.explain(explainers, figures),
        List.of(),
        LossStatus.NONE);
  }

  /** The median's figure, if it certainly doubled. It stays out of the family, to not weaken it. */
  private static Optional<GatedFigure> doubledMedian(
      Checks checks, GatedRow row, ScenarioResult base, ScenarioResult other) {
    Metric median = Metrics.LATENCY_P50;
    if (!GatedRow.inEveryRun(median, base) || !GatedRow.inEveryRun(median, other)) {
      return Optional.empty();
    }
    return Optional.of(candidate(checks, row, base, other, median))
        .filter(candidate -> !candidate.singleRuns() && LargeChanges.isCertainlyWorse(candidate))
        .map(
            candidate ->
                new GatedFigure(
                    candidate,
                    candidate.estimate().p(),
                    GateVerdict.REGRESSION,
                    LargeChanges.WORSE,
                    null,
                    null,
                    null));
  }

  private static Candidate candidate(
      Checks checks, GatedRow row, ScenarioResult base, ScenarioResult other, Metric metric) {
    Difference ranked = Difference.byRanks(metric.lowerBound(), base, other);
    Difference difference =
        new Difference(metric, ranked.base(), ranked.other(), ranked.ratio(), ranked.whyNot());
    Metric scored = metric.atEqualWork(List.of(base, other)).lowerBound();
    RunScores scores = scores(scored, base, other);
    double tolerance = checks.tolerance(other, metric);
    List<Integer> runs = numbers(base);
    if (checks.paired(metric)
        && runs.size() >= LogEstimate.MIN_RUNS
        && runs.equals(numbers(other))) {
      return PairedFamily.candidate(row, difference, scores, tolerance);
    }
    return new Candidate(
        row,
        difference,
        difference.estimate().orElseThrow(),
        scores,
        cv(scored, base, other),
        tolerance);
  }

  /** Keys the scores by run number, so that metrics from the same runs form one group. */
  private static RunScores scores(Metric metric, ScenarioResult base, ScenarioResult other) {
    return new RunScores(
        List.of(numbers(base), numbers(other)),
        metric.supportedOverRuns(base),
        metric.supportedOverRuns(other));
  }

  private static List<Integer> numbers(ScenarioResult row) {
    return row.measuredRuns().stream().map(RunResult::run).toList();
  }

  /** The root mean square of both sides' coefficients of variation. */
  private static double cv(Metric metric, ScenarioResult base, ScenarioResult other) {
    double a = cv(metric.overRuns(base));
    double b = cv(metric.overRuns(other));
    return Math.sqrt((a * a + b * b) / 2);
  }

  private static double cv(Sample runs) {
    return runs.standardDeviation() / runs.mean();
  }
}
