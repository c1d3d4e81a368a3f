package org.etcdbench.api;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.scaleout.Forecast;

/**
 * The predicted, not measured, performance of writes to the leader at a larger cluster size.
 *
 * @param from the measured test
 * @param members the predicted size
 * @param meanLatencyMs empty if the model does not support it
 * @param throughputPerSec empty if the model or the measured load does not support it
 * @param withheld why a figure is empty; empty if none is
 */
public record Prediction(
    Row from,
    int members,
    Optional<Estimate> meanLatencyMs,
    Optional<Estimate> throughputPerSec,
    Optional<String> withheld) {
  /** A predicted value, with an interval for the model's error and the variation between runs. */
  public record Estimate(double value, double low, double high) {}

  static List<Prediction> of(BenchResult result, Forecast forecast) {
    return forecast.tests().stream()
        .flatMap(
            test ->
                test.sizes().stream()
                    .map(
                        size ->
                            new Prediction(
                                new Row(result, test.row()),
                                size.members(),
                                size.latencyMs().map(Prediction::estimate),
                                size.perSec().map(Prediction::estimate),
                                size.withheld())))
        .toList();
  }

  private static Estimate estimate(Forecast.Range range) {
    return new Estimate(range.value(), range.low(), range.high());
  }
}
