package org.etcdbench.report.gate;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;

/**
 * The names of a row.
 *
 * @param label as short as tells it from the other rows of the two results
 * @param lasting names every key, so that it is the same whatever else was measured: for those who
 *     keep a history by name
 * @param throttled whether its latency includes pauses imposed by a CPU quota
 * @param skipped metrics that were not checked, because a run had too few requests for them
 */
public record GatedRow(String label, String lasting, boolean throttled, List<Metric> skipped) {
  /** Checks that nothing is missing. */
  public GatedRow {
    Objects.requireNonNull(label, "label is null");
    Objects.requireNonNull(lasting, "lasting is null");
    skipped = List.copyOf(skipped);
  }

  /** Of a row that was not throttled and has every metric. */
  public GatedRow(String label, String lasting) {
    this(label, lasting, false, List.of());
  }

  /** Of a row that is compared with another. */
  static GatedRow of(String label, ScenarioResult base, ScenarioResult now, List<Metric> metrics) {
    return new GatedRow(
        label,
        RowLabels.ofAllKeys().of(now),
        now.throttled(),
        metrics.stream()
            .filter(metric -> tooFewRequests(metric, base) || tooFewRequests(metric, now))
            .toList());
  }

  /** Whether the row has the metric, but from too few requests to rely on. */
  static boolean tooFewRequests(Metric metric, ScenarioResult row) {
    return metric.of(Measured.of(row)) > 0
        && metric.supportedOverRuns(row).stream().anyMatch(score -> score.isNaN());
  }

  /** Those of the metrics that are checked. */
  Stream<Metric> checked(List<Metric> metrics) {
    return metrics.stream().filter(metric -> !skipped.contains(metric));
  }
}
