package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;

/**
 * A test that the gate checks.
 *
 * @param label the shortest name that is unique within the two results
 * @param lasting a name with every scenario key, stable across results, for tools that track
 *     history by name
 * @param throttled whether the latency includes pauses imposed by a CPU quota
 * @param skipped metrics not checked because a run had too few requests, or lacks a member cost
 * @param withheld metrics not checked because load generator delays distorted them
 */
public record GatedRow(
    String label, String lasting, boolean throttled, List<Metric> skipped, List<Metric> withheld) {
  public GatedRow {
    Objects.requireNonNull(label, "label is null");
    Objects.requireNonNull(lasting, "lasting is null");
    skipped = List.copyOf(skipped);
    withheld = List.copyOf(withheld);
  }

  /** Creates a row without withheld metrics. */
  public GatedRow(String label, String lasting, boolean throttled, List<Metric> skipped) {
    this(label, lasting, throttled, skipped, List.of());
  }

  /** Creates a row that was not throttled and has every metric. */
  public GatedRow(String label, String lasting) {
    this(label, lasting, false, List.of());
  }

  /** Creates a row that is compared with these baselines, the newest last. */
  static GatedRow of(
      String label,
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
      } else if (tooShort.test(now) || tooShort.test(baselines.get(baselines.size() - 1))) {
        skipped.add(metric);
      } else if (distorted.test(now) || baselines.stream().allMatch(tooShort.or(distorted))) {
        withheld.add(metric);
      }
    }
    return new GatedRow(label, RowLabels.ofAllKeys().of(now), now.throttled(), skipped, withheld);
  }

  /** The number of baselines that have a cost for the same amount of work as the row. */
  private static long comparable(Metric cost, List<ScenarioResult> baselines, ScenarioResult now) {
    Metric scored = cost.atEqualWork(Stream.concat(baselines.stream(), Stream.of(now)).toList());
    return inEveryRun(scored, now)
        ? baselines.stream().filter(row -> inEveryRun(scored, row)).count()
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

  /** The given metrics that are neither skipped nor withheld. */
  Stream<Metric> checked(List<Metric> metrics) {
    return metrics.stream()
        .filter(metric -> !skipped.contains(metric) && !withheld.contains(metric));
  }
}
