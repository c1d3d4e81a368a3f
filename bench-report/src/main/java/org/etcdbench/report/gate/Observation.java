package org.etcdbench.report.gate;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.WalCounter;
import org.etcdbench.report.stats.Prediction;

/**
 * One metric of one test in an earlier result.
 *
 * @param result the result's ID
 * @param value the figure over all runs
 * @param scores the figure of each run
 * @param level the logarithm that stands for the scores
 */
record Observation(
    String result, Instant startedAt, double value, List<Double> scores, double level) {

  /**
   * Empty unless every run of the result's row has the metric, comparably with {@code now}.
   *
   * @param same the result's row of that test
   */
  static Optional<Observation> of(
      BenchResult result, Optional<ScenarioResult> same, ScenarioResult now, Metric metric) {
    return same.filter(row -> WalCounter.comparable(metric, row, now))
        .flatMap(
            row -> {
              List<Double> scores = metric.supportedOverRuns(row);
              return scores.isEmpty() || !scores.stream().allMatch(s -> s > 0 && Double.isFinite(s))
                  ? Optional.empty()
                  : Optional.of(
                      new Observation(
                          result.id(),
                          result.startedAt(),
                          metric.of(Measured.of(row)),
                          scores,
                          Prediction.level(scores)));
            });
  }
}
