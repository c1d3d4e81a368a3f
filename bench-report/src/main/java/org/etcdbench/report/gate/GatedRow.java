package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.WalCounter;

/**
 * A test that the gate checks.
 *
 * @param label the shortest name that is unique within the two results
 * @param lasting a name with every scenario key, stable across results, for tools that track
 *     history by name
 * @param throttled whether the latency includes pauses imposed by a CPU quota
 * @param skipped metrics not checked because a run had too few requests, or lacks a member cost
 * @param withheld metrics not checked because load generator delays distorted them
 * @param fixedRate whether the load sets the throughput, which then does not show a slowdown
 * @param part whether it is a part of another row, such as that row's watchers
 */
public record GatedRow(
    String label,
    String lasting,
    boolean throttled,
    List<Metric> skipped,
    List<Metric> withheld,
    boolean fixedRate,
    boolean part) {
  public GatedRow {
    Objects.requireNonNull(label, "label is null");
    Objects.requireNonNull(lasting, "lasting is null");
    skipped = List.copyOf(skipped);
    withheld = List.copyOf(withheld);
  }

  /**
   * Creates a row that is compared with these baselines.
   *
   * @param parts see {@link #parts}
   * @param minBaselines how many baselines must have a metric for it to be checked
   */
  static GatedRow of(
      String label,
      Set<String> parts,
      List<ScenarioResult> baselines,
      ScenarioResult now,
      List<Metric> metrics,
      ToIntFunction<Metric> minBaselines) {
    List<Metric> skipped = new ArrayList<>();
    List<Metric> withheld = new ArrayList<>();
    for (Metric metric : metrics) {
      Predicate<ScenarioResult> tooShort = row -> tooFewRequests(metric, row);
      Predicate<ScenarioResult> distorted = row -> metric.withheldBy(row.verdict());
      if (metric.cost().isPresent()) {
        if (comparable(metric, baselines, now) < minBaselines.applyAsInt(metric)) {
          skipped.add(metric);
        }
      } else if (tooShort.test(now)
          || baselines.stream().filter(tooShort.negate()).count()
              < minBaselines.applyAsInt(metric)) {
        skipped.add(metric);
      } else if (distorted.test(now) || baselines.stream().allMatch(tooShort.or(distorted))) {
        withheld.add(metric);
      }
    }
    boolean part = now.scenario().partOfAnother() && parts.contains(now.scenario().id());
    return new GatedRow(
        label,
        RowLabels.ofAllKeys().of(now),
        now.throttled(),
        skipped,
        withheld,
        hasFixedRate(now),
        part);
  }

  /** The IDs of the parts of the result's tests that the gate checks. */
  static Set<String> parts(List<Comparison.Group> checked) {
    return checked.stream()
        .flatMap(group -> Gate.of(group, 1).get(0).result().scenario().parts().stream())
        .map(Scenario::id)
        .collect(Collectors.toSet());
  }

  static boolean hasFixedRate(ScenarioResult row) {
    return row.scenario().load() instanceof OpenLoad;
  }

  /** The number of baselines that have a cost for the same amount of work as the row. */
  private static long comparable(Metric cost, List<ScenarioResult> baselines, ScenarioResult now) {
    Metric scored = cost.atEqualWork(Stream.concat(baselines.stream(), Stream.of(now)).toList());
    return inEveryRun(scored, now)
        ? baselines.stream()
            .filter(row -> inEveryRun(scored, row) && WalCounter.comparable(cost, row, now))
            .count()
        : 0;
  }

  static boolean inEveryRun(Metric metric, ScenarioResult row) {
    return row.measuredAnything()
        && metric.supportedOverRuns(row).stream().allMatch(score -> score > 0);
  }

  /** Whether the row has the metric, but from too few requests to rely on. */
  static boolean tooFewRequests(Metric metric, ScenarioResult row) {
    return metric.of(Measured.of(row)) > 0
        && Measured.runs(row).stream().anyMatch(run -> Double.isNaN(metric.ifSupported(run)));
  }

  /**
   * The given metrics that are neither skipped nor withheld, and the percentiles that only the
   * result has too few requests for. Those are judged by their lower bound, so that a slowdown
   * cannot switch off its own check.
   */
  List<Metric> judged(List<Metric> metrics, List<ScenarioResult> baselines, ScenarioResult now) {
    Predicate<Metric> bounded =
        metric ->
            hasOnlyLowerBound(metric, now)
                && baselines.stream().anyMatch(row -> inEveryRun(metric, row));
    return metrics.stream()
        .filter(
            metric -> skipped.contains(metric) ? bounded.test(metric) : !withheld.contains(metric))
        .toList();
  }

  static boolean hasOnlyLowerBound(Metric metric, ScenarioResult row) {
    return tooFewRequests(metric, row) && inEveryRun(metric.lowerBound(), row);
  }
}
