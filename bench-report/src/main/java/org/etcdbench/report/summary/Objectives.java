package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.ResumedStop;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.AuditRow;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.metric.SideBySide;
import org.etcdbench.report.summary.Objective.Outcome;
import org.etcdbench.report.summary.Objective.Verdict;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Results;

/** Checks measured figures against user-defined targets. */
final class Objectives {
  private Objectives() {}

  /** Checks a target for each value of the compared key. */
  static Objective of(Slo slo, List<BenchResult> results, Comparison comparison, RowWords words) {
    if (results.stream()
        .anyMatch(
            result ->
                GentleRun.skipsTargets(result) && result.profile().objectives().contains(slo))) {
      return new Objective(
          slo,
          comparison.values().stream()
              .map(value -> Outcome.of(value, Verdict.UNKNOWN, Double.NaN, ""))
              .toList(),
          true,
          false);
    }
    // a test or a run that is missing might have missed the target
    boolean complete =
        results.stream().allMatch(result -> result.status() == BenchResult.Status.COMPLETE);
    return new Objective(
        slo,
        outcomes(slo, results, comparison, words).stream()
            .map(outcome -> complete ? outcome : outcome.unconfirmed(", incomplete result"))
            .toList(),
        false,
        SideBySide.of(results.get(0).environment()).isPresent());
  }

  private static List<Outcome> outcomes(
      Slo slo, List<BenchResult> results, Comparison comparison, RowWords words) {
    Optional<List<StorageSize>> sizes = StorageSize.of(results.get(0));
    if (results.size() == 1 && sizes.isPresent()) {
      return StorageTargets.of(slo, results.get(0), sizes.get());
    }
    List<Boolean> wasStopped =
        results.stream().map(result -> CompletedRuns.stoppedRun(result).isPresent()).toList();
    List<Outcome> outcomes = new ArrayList<>();
    Map<String, List<Comparison.Row>> byValue =
        Groups.by(ComparedRows.of(comparison).toList(), Comparison.Row::value);
    for (String value : comparison.values()) {
      List<Comparison.Row> rows =
          byValue.getOrDefault(value, List.of()).stream()
              .filter(row -> slo.appliesTo(row.result().scenario()))
              // the audit also writes to members that the user's tests avoid
              .filter(row -> !AuditRow.is(results.get(row.source()), row.result().scenario()))
              .toList();
      Outcome outcome =
          new TargetEvidence(
                  slo, results, some -> withoutOwnEffects(slo, value, some, results, words))
              .of(rows);
      boolean stopped = rows.stream().anyMatch(row -> wasStopped.get(row.source()));
      Outcome present = stopped ? afterStop(outcome) : outcome;
      outcomes.add(withResumedStops(slo, present, rows, results, words));
    }
    return outcomes;
  }

  /** A load that was stopped to protect other clients can miss a target, but cannot meet one. */
  private static Outcome afterStop(Outcome outcome) {
    return new Outcome(
        outcome.value(),
        outcome.verdict() == Verdict.MET ? Verdict.UNKNOWN : outcome.verdict(),
        outcome.worst(),
        outcome.test().isEmpty() ? "" : outcome.test() + ", until the load was stopped",
        outcome.skipped(),
        outcome.skippedTests());
  }

  /** Runs that were added after a stop can neither undo a miss, nor show that a target is met. */
  private static Outcome withResumedStops(
      Slo slo,
      Outcome present,
      List<Comparison.Row> rows,
      List<BenchResult> results,
      RowWords words) {
    boolean resumed = false;
    Outcome worst = present;
    for (Comparison.Row row : rows) {
      for (ResumedStop stop : results.get(row.source()).profile().stops()) {
        resumed = true;
        Optional<ScenarioResult> before = stop.before(row.result());
        Outcome then = outcome(slo, present.value(), before.stream().toList(), words);
        boolean missed = then.verdict() == Verdict.MISSED;
        ScenarioResult test = PausedRun.testOf(results.get(row.source()), row.result());
        if (missed
            && new WithoutPauses(before.orElseThrow(), stop.before(test).orElseThrow())
                .couldMeet(slo)) {
          continue;
        }
        boolean missedAlready = worst.verdict() == Verdict.MISSED;
        if (missed == missedAlready ? isWorse(slo, then.worst(), worst.worst()) : missed) {
          worst = afterStop(then);
        }
      }
    }
    return resumed && worst.verdict() == Verdict.MET
        ? Outcome.of(
            worst.value(), Verdict.UNKNOWN, worst.worst(), worst.test() + ", resumed after a stop")
        : worst;
  }

  private static boolean isWorse(Slo slo, double figure, double other) {
    return slo.figure().atMost() ? figure > other : figure < other;
  }

  /**
   * Skips the tests whose speed says nothing about etcd. The default quota only makes a test
   * slower, so such a test can meet a target, but cannot miss one. A test that competed with
   * another build can do neither, because its speed also depends on that build.
   */
  private static Outcome withoutOwnEffects(
      Slo slo, String value, List<Comparison.Row> rows, List<BenchResult> results, RowWords words) {
    List<ScenarioResult> deciding = new ArrayList<>();
    List<String> skipped = new ArrayList<>();
    for (Comparison.Row row : rows) {
      ScenarioResult test = row.result();
      BenchResult result = results.get(row.source());
      boolean competed =
          SideBySide.of(result.environment())
              .filter(builds -> builds.together(test.scenario()))
              .isPresent();
      boolean heldBack =
          DefaultQuota.throttled(result, test)
              && outcome(slo, value, List.of(test), words).verdict() != Verdict.MET;
      if (slo.figure() != Slo.Figure.ERRORS && (competed || heldBack)) {
        skipped.add(words.of(test));
      } else {
        deciding.add(test);
      }
    }
    return outcome(slo, value, deciding, words).skipping(skipped);
  }

  static boolean isLatency(Slo slo) {
    return slo.figure() != Slo.Figure.QPS && slo.figure() != Slo.Figure.ERRORS;
  }

  /** The latency of calls that did not wait is a lower bound, which can only miss a target. */
  static boolean omitsResponses(Slo slo, ScenarioResult row) {
    return isLatency(slo) && Results.has(row.verdict().findings(), Finding.Code.CODE_DID_NOT_WAIT);
  }

  private static Outcome outcome(Slo slo, String value, List<ScenarioResult> rows, RowWords words) {
    Outcome worst = Outcome.of(value, Verdict.UNKNOWN, Double.NaN, "");
    Optional<Outcome> undecided = Optional.empty();
    boolean allKnown = !rows.isEmpty();
    for (ScenarioResult row : rows) {
      TargetLatencies latencies = TargetLatencies.of(row);
      double figure = figure(slo, row, latencies);
      String test =
          RowWords.capitalized(words.of(row)) + (isLatency(slo) ? latencies.remark() : "");
      if (Double.isNaN(figure) && isLatency(slo) && row.measuredAnything()) {
        Bound bound = bound(slo, row, latencies);
        figure = bound.ms();
        test += bound.words();
        if (row.verdict().withholds(slo.figure())
            && !Double.isNaN(figure)
            && !slo.isMetBy(figure)
            && !missedWithoutDelays(slo, row, figure)) {
          undecided = Optional.of(Outcome.of(value, Verdict.UNKNOWN, figure, test));
          continue;
        }
      }
      if (slo.figure() != Slo.Figure.ERRORS && row.throttled()) {
        test += ", throttled";
      }
      if (omitsResponses(slo, row) && slo.isMetBy(figure)) {
        undecided =
            Optional.of(Outcome.of(value, Verdict.UNKNOWN, figure, test + ", did not wait"));
        continue;
      }
      // an invalid row can miss a target, but cannot show that it is met
      allKnown &= !Double.isNaN(figure) && row.verdict().valid();
      if (!Double.isNaN(figure)
          && (Double.isNaN(worst.worst()) || isWorse(slo, figure, worst.worst()))) {
        worst = Outcome.of(value, slo.isMetBy(figure) ? Verdict.MET : Verdict.MISSED, figure, test);
      }
    }
    if (worst.verdict() == Verdict.MISSED) {
      return worst;
    }
    return undecided.orElse(
        allKnown ? worst : Outcome.of(value, Verdict.UNKNOWN, worst.worst(), worst.test()));
  }

  /** Whether a withheld latency misses its target even after subtracting the longest delay. */
  private static boolean missedWithoutDelays(Slo slo, ScenarioResult row, double latencyMs) {
    long startDelayNs = row.okStartDelay().map(Latency::maxNs).orElse(0L);
    long longestNs =
        row.runs().stream()
            .flatMap(run -> run.observations().flatMap(Observations::generatorPauses).stream())
            .mapToLong(GeneratorPauses::longestNs)
            .reduce(startDelayNs, Math::max);
    return !slo.isMetBy(latencyMs - longestNs / Units.NS_PER_MS);
  }

  /**
   * A latency that stands in for one that cannot be printed.
   *
   * @param ms NaN if no bound decides the target
   * @param words added to the name of the test
   */
  private record Bound(double ms, String words) {}

  /** A withheld latency is an upper bound. A small sample bounds a percentile on either side. */
  private static Bound bound(Slo slo, ScenarioResult row, TargetLatencies latencies) {
    Metric metric = Metrics.byName(slo.figure().metric());
    double atMostMs = latencies.ms(metric.upperBound());
    double atLeastMs = latencies.ms(metric.lowerBound());
    boolean met = !Double.isNaN(atMostMs) && slo.isMetBy(atMostMs);
    if (!met && (Double.isNaN(atLeastMs) || slo.isMetBy(atLeastMs))) {
      return new Bound(Double.NaN, "");
    }
    return new Bound(
        met ? atMostMs : atLeastMs,
        row.verdict().withholds(slo.figure())
            ? ", including load generator delays"
            : met ? ", slowest request" : ", lower bound from few requests");
  }

  /** The measured value in the unit of the target's limit; NaN with too few requests. */
  private static double figure(Slo slo, ScenarioResult row, TargetLatencies latencies) {
    if (!row.measuredAnything()) {
      return Double.NaN;
    }
    if (slo.figure() == Slo.Figure.ERRORS) {
      return 100.0 * row.errors() / row.attempts();
    }
    Metric metric = Metrics.byName(slo.figure().metric());
    if (!isLatency(slo)) {
      return metric.ifSupported(Measured.of(row));
    }
    double ms =
        latencies.supports(metric) && !metric.withheldBy(row.verdict())
            ? latencies.ms(metric)
            : Double.NaN;
    return latencies.fellBehind() && (Double.isNaN(ms) || slo.isMetBy(ms))
        ? Double.POSITIVE_INFINITY
        : ms;
  }
}
