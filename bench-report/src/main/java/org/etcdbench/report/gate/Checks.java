package org.etcdbench.report.gate;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/**
 * Selects the metrics and tolerances for each test of a result, according to how it was measured.
 * The tolerances are derived in {@code docs/reference/method.md}.
 */
record Checks(GateRules rules, BenchResult result) {

  /** Builds that compete for a CPU have no throughput of their own. */
  private static final List<Metric> SIDE_BY_SIDE_METRICS =
      List.of(Metrics.LATENCY_P50, Metrics.CPU, Metrics.MEMORY_RESIDENT);

  /** Below 5%, because the estimate of a loss of 5% is smaller than that half of the time. */
  private static final double SAME_CPU_TOLERANCE = 0.04;

  /** For members that do not share a CPU, and for lists, whose cost differs between processes. */
  private static final double WIDE_CPU_TOLERANCE = 0.10;

  /** Short runs in turn show large changes only, such as an additional sync. */
  private static final double IN_TURN_TOLERANCE = 0.30;

  /** The metrics to check. Tests that ran side by side prefer costs, and the others the rest. */
  List<Metric> metrics(ScenarioResult row) {
    if (sideBySide().isEmpty()) {
      return rules.metrics();
    }
    boolean together = together(row);
    if (together && row.scenario().partOfAnother()) {
      return List.of();
    }
    List<Metric> asked = defaults() ? SIDE_BY_SIDE_METRICS : rules.metrics();
    List<Metric> suitable =
        asked.stream().filter(metric -> metric.cost().isPresent() == together).toList();
    return suitable.isEmpty() ? asked : suitable;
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
    if (!together(row)) {
      return tolerances.of(metric, IN_TURN_TOLERANCE);
    }
    if (watchesMedian(row) && metric.equals(Metrics.LATENCY_P50)) {
      return Math.max(LargeChanges.FACTOR - 1, tolerances.of(metric));
    }
    boolean precise =
        sideBySide().orElseThrow().appliesTo(row.scenario())
            && row.scenario().operation() != Operation.LIST;
    return tolerances.of(metric, precise ? SAME_CPU_TOLERANCE : WIDE_CPU_TOLERANCE);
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
        .filter(cpus -> !(plain && together(row) && cpus.appliesTo(test)))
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
    return sideBySide().filter(cpus -> cpus.sideBySide(row.scenario())).isPresent();
  }

  private Optional<MemberCpus> sideBySide() {
    return result.environment().sharesOfMembers().filter(MemberCpus::sideBySide);
  }
}
