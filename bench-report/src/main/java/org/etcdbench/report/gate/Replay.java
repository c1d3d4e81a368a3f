package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.etcdbench.report.stats.Prediction;
import org.etcdbench.report.stats.Predictions;

/**
 * Judges the earlier results in order, as the gate did when each was new. No verdict is stored, so
 * results of any release get the same baseline.
 */
final class Replay {
  private Replay() {}

  /**
   * Moves the histories past all results.
   *
   * @param results the IDs of the results, oldest first
   */
  static void run(List<MetricHistory> histories, List<String> results) {
    for (String result : results) {
      List<MetricHistory> judged = new ArrayList<>();
      List<Prediction> predictions = new ArrayList<>();
      List<MetricHistory> present = histories.stream().filter(one -> one.isNext(result)).toList();
      for (MetricHistory history : present) {
        history
            .predictNext()
            .ifPresent(
                prediction -> {
                  judged.add(history);
                  predictions.add(prediction);
                });
      }
      Set<MetricHistory> changed = Set.copyOf(changed(judged, predictions));
      present.forEach(history -> history.advance(changed.contains(history)));
    }
  }

  /**
   * Once the joint test finds a change, every metric that departs counts. A slow night would
   * otherwise stay in the baseline of its noisier metrics.
   */
  private static List<MetricHistory> changed(
      List<MetricHistory> histories, List<Prediction> predictions) {
    List<Integer> departing =
        IntStream.range(0, histories.size())
            .filter(i -> histories.get(i).departs(predictions.get(i)))
            .boxed()
            .toList();
    if (departing.isEmpty()) {
      return List.of();
    }
    // Bonferroni's bound spares most plain cases the simulation of the joint test
    double alpha = GateRules.ALPHA_OF_RESULTS;
    boolean found =
        departing.stream()
            .anyMatch(
                i ->
                    predictions.get(i).p() * predictions.size() <= alpha
                        || histories.get(i).isLarge(predictions.get(i)));
    if (!found) {
      Predictions together = new Predictions(predictions, alpha);
      found = departing.stream().anyMatch(i -> together.adjustedP(i) <= alpha);
    }
    return found ? departing.stream().map(histories::get).toList() : List.of();
  }
}
