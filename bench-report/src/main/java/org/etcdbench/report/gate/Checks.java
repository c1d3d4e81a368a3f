package org.etcdbench.report.gate;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.metric.SideBySide;

/**
 * Selects the metrics and tolerances for each test of a result, according to how it was measured.
 */
record Checks(GateRules rules, BenchResult result) {

  /** The metrics to check. */
  List<Metric> metrics(ScenarioResult row) {
    List<Metric> asked = defaults() ? SideBySide.DEFAULT_METRICS : rules.metrics();
    return sideBySide()
        .map(builds -> builds.metrics(row.scenario(), asked))
        .orElse(rules.metrics());
  }

  /**
   * Like {@link #metrics(ScenarioResult)}, with the default metrics fitted to the test. A fixed
   * rate adds latencies. Costs that neither side has, as with an existing cluster, are left out.
   */
  List<Metric> metrics(ScenarioResult row, List<ScenarioResult> baselines) {
    if (!defaults()) {
      return metrics(row);
    }
    List<Metric> added =
        GatedRow.hasFixedRate(row) && sideBySide().isEmpty()
            ? latencies(row, baselines)
            : List.of();
    List<Metric> asked = metrics(row);
    return Metrics.all().stream()
        .filter(metric -> asked.contains(metric) || added.contains(metric))
        .filter(
            metric ->
                metric.cost().isEmpty()
                    || Stream.concat(baselines.stream(), Stream.of(row))
                        .anyMatch(side -> GatedRow.inEveryRun(metric, side)))
        .toList();
  }

  /** The latencies that may join the default metrics for this test. */
  List<Metric> added(ScenarioResult row) {
    if (!defaults()) {
      return List.of();
    }
    if (sideBySide().isPresent()) {
      return List.of(Metrics.LATENCY_P50);
    }
    return GatedRow.hasFixedRate(row) ? GateRules.ADDED_METRICS : List.of();
  }

  /**
   * The median, and p90 in place of an unsupported p99. The baselines decide, so that a slow result
   * cannot change its own checks. A rare request of a mix is too noisy to be judged by its mean.
   */
  private static List<Metric> latencies(ScenarioResult row, List<ScenarioResult> baselines) {
    Predicate<Metric> supported =
        metric ->
            metric.of(Measured.of(row)) > 0
                && baselines.stream()
                    .allMatch(
                        base ->
                            metric.of(Measured.of(base)) > 0
                                && !GatedRow.tooFewRequests(metric, base));
    if (!supported.test(Metrics.LATENCY_P50)) {
      return Stream.of(Metrics.LATENCY_MEAN)
          .filter(supported.and(mean -> !row.scenario().partOfAnother()))
          .toList();
    }
    return supported.test(Metrics.LATENCY_P90) && !supported.test(Metrics.LATENCY_P99)
        ? List.of(Metrics.LATENCY_P50, Metrics.LATENCY_P90)
        : List.of(Metrics.LATENCY_P50);
  }

  /**
   * Whether the median is watched for {@linkplain LargeChanges large changes} only. A build that
   * waits, for a lock or a timer, needs no more CPU time than one that does not.
   */
  boolean watchesMedian(ScenarioResult row) {
    return defaults() && together(row);
  }

  /** Whether the test is unusable without this cost, because nothing else shows its speed. */
  boolean requires(ScenarioResult row, Metric metric) {
    return together(row) && metric.equals(Metrics.CPU);
  }

  double tolerance(ScenarioResult row, Metric metric) {
    Tolerances tolerances = rules.tolerances();
    if (sideBySide().isEmpty() || metric.unit() == Metric.Unit.BYTES) {
      return tolerances.of(metric);
    }
    if (watchesMedian(row) && metric.equals(Metrics.LATENCY_P50)) {
      return Math.max(LargeChanges.FACTOR - 1, tolerances.of(metric));
    }
    return tolerances.of(metric, sideBySide().orElseThrow().tolerance(row.scenario()));
  }

  /**
   * Whether a test of builds that ran side by side is coarse. Only plain writes and reads on one
   * shared CPU are measured precisely enough to rule out a small regression.
   */
  boolean coarse(ScenarioResult row) {
    Scenario test = row.scenario();
    boolean plain =
        (test.operation() == Operation.PUT || test.operation() == Operation.RANGE)
            && test.watchers() == 0;
    return sideBySide()
        .filter(builds -> !(plain && together(row) && builds.cpus().appliesTo(test)))
        .isPresent();
  }

  /**
   * Whether interleaved runs are compared in pairs. Memory always is, because it grows from run to
   * run on shared members. So is CPU time, which then does not weaken the other metrics' rank test.
   */
  boolean paired(Metric metric) {
    return sideBySide().isPresent() || metric.cost().isPresent();
  }

  private boolean defaults() {
    return rules.metrics().equals(GateRules.DEFAULT_METRICS);
  }

  private boolean together(ScenarioResult row) {
    return sideBySide().filter(builds -> builds.together(row.scenario())).isPresent();
  }

  private Optional<SideBySide> sideBySide() {
    return SideBySide.of(result.environment());
  }
}
