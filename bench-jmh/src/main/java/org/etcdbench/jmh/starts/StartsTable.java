package org.etcdbench.jmh.starts;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.gate.Gate;
import org.etcdbench.report.gate.GateBaseline;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GateRules;
import org.etcdbench.report.gate.GateVerdict;
import org.etcdbench.report.gate.ResultGate;
import org.etcdbench.report.gate.StartSpreads;
import org.etcdbench.report.gate.Tolerances;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.Prediction;
import org.etcdbench.report.stats.Sample;
import org.etcdbench.report.stats.StartSpread;

/** Counts gate verdicts on identical runs, where any regression or improvement is a false alarm. */
final class StartsTable {
  private static final int LAST = 10;
  private static final double PERCENT = 100;
  private static final GateRules RULES =
      new GateRules(
          GateRules.DEFAULT_METRICS, Tolerances.parse(List.of()), GateRules.DEFAULT_MAX_ERROR_RATE);

  private final List<BenchResult> results;

  /** Expects the results in chronological order. */
  StartsTable(List<BenchResult> all) {
    this.results = all.stream().filter(BenchResult::valid).toList();
  }

  void write() {
    System.out.printf(Locale.ROOT, "%d valid results%n%n", results.size());
    if (results.size() <= StartSpread.LEAST_RESULTS) {
      System.out.println("too few results to compare");
      return;
    }
    System.out.println("baseline                 gates  worse  better  inconclusive  pass");
    write("the last 10 results", StartSpread.LEAST_RESULTS, this::byResults);
    write("the one before, by runs", 1, this::byRuns);
    System.out.println();
    writeSpreads();
  }

  private GateReport byResults(int place) {
    GateBaseline baseline = GateBaseline.ofFolder(results.subList(0, place), LAST, Set.of());
    return new ResultGate(baseline, results.get(place), RULES, StartSpreads.MEASURED, List.of())
        .judge();
  }

  private GateReport byRuns(int place) {
    return new Gate(results.get(place - 1), results.get(place), RULES, List.of()).judge();
  }

  private void write(String name, int first, IntFunction<GateReport> gate) {
    Map<GateVerdict, Integer> counts = new EnumMap<>(GateVerdict.class);
    for (int place = first; place < results.size(); place++) {
      GateReport report = gate.apply(place);
      boolean better =
          report.verdict() == GateVerdict.PASS && report.count(GateVerdict.IMPROVEMENT) > 0;
      counts.merge(better ? GateVerdict.IMPROVEMENT : report.verdict(), 1, Integer::sum);
    }
    System.out.printf(
        Locale.ROOT,
        "%-23s  %5d  %5d  %6d  %12d  %4d%n",
        name,
        results.size() - first,
        counts.getOrDefault(GateVerdict.REGRESSION, 0),
        counts.getOrDefault(GateVerdict.IMPROVEMENT, 0),
        counts.getOrDefault(GateVerdict.INCONCLUSIVE, 0),
        counts.getOrDefault(GateVerdict.PASS, 0));
  }

  /** Prints the variation between and within invocations, and the smallest detectable change. */
  private void writeSpreads() {
    GateReport last = byResults(results.size() - 1);
    Map<String, Double> visible = new LinkedHashMap<>();
    last.figures()
        .forEach(
            figure ->
                visible.put(
                    figure.candidate().row().lasting()
                        + figure.candidate().difference().metric().name(),
                    figure.visible().orElse(Double.NaN)));
    System.out.println(
        "differ by (standard deviation)         figure       starts  runs   would show");
    RowLabels labels = RowLabels.of(results.get(0).scenarios(), Set.of());
    for (ScenarioResult row : results.get(0).scenarios()) {
      for (Metric metric : RULES.metrics()) {
        List<List<Double>> scores = scores(row, metric);
        if (scores.isEmpty()) {
          continue;
        }
        System.out.printf(
            Locale.ROOT,
            "%-37s  %-11s  %5.1f%%  %4.1f%%  %5.1f%%%n",
            labels.of(row),
            metric.name(),
            PERCENT * deviation(scores.stream().map(Prediction::level).toList()),
            PERCENT * within(scores),
            PERCENT
                * visible.getOrDefault(RowLabels.ofAllKeys().of(row) + metric.name(), Double.NaN));
      }
    }
  }

  /** Omits results that lack the metric, as loopback lacks the costs of members. */
  private List<List<Double>> scores(ScenarioResult row, Metric metric) {
    return results.stream()
        .flatMap(result -> result.scenarios().stream())
        .filter(other -> other.keys().equals(row.keys()))
        .map(metric::supportedOverRuns)
        .filter(runs -> runs.stream().allMatch(score -> score > 0))
        .toList();
  }

  private static double deviation(List<Double> logs) {
    return Sample.of(logs.stream().mapToDouble(log -> log).toArray()).standardDeviation();
  }

  /** The pooled standard deviation of runs within a result. */
  private static double within(List<List<Double>> scores) {
    return Math.sqrt(
        scores.stream()
            .map(runs -> runs.stream().map(Math::log).toList())
            .mapToDouble(logs -> Math.pow(deviation(logs), 2))
            .average()
            .orElse(Double.NaN));
  }
}
