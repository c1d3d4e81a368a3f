package org.etcdbench.report.gate;

import com.google.common.base.Suppliers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.etcdbench.report.gate.MetricHistory.Finding;
import org.etcdbench.report.stats.Prediction;
import org.etcdbench.report.stats.Predictions;

/**
 * Judges the earlier results in order, as the gate did when each was new. No verdict is stored, so
 * results of any release get the same baseline.
 */
final class Replay {
  private static final double ALPHA = GateRules.ALPHA_OF_RESULTS;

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
      Map<MetricHistory, Finding> findings = findings(judged, predictions);
      present.forEach(history -> history.advance(findings.getOrDefault(history, Finding.USUAL)));
    }
  }

  /**
   * Once the joint test finds a change, every metric that departs is unusual. A slow night would
   * otherwise stay in the baseline of its noisier metrics.
   */
  private static Map<MetricHistory, Finding> findings(
      List<MetricHistory> histories, List<Prediction> predictions) {
    Supplier<Predictions> together = Suppliers.memoize(() -> new Predictions(predictions, ALPHA));
    Map<MetricHistory, Finding> findings = new HashMap<>();
    boolean found = false;
    for (int i = 0; i < histories.size(); i++) {
      MetricHistory history = histories.get(i);
      Prediction prediction = predictions.get(i);
      boolean continues = history.continuesLoss(prediction);
      if (continues || history.departs(prediction)) {
        // Bonferroni's bound spares most plain cases the simulation of the joint test
        boolean clear =
            continues
                || prediction.p() * predictions.size() <= ALPHA
                || history.isLarge(prediction)
                || together.get().adjustedP(i) <= ALPHA;
        found |= clear;
        findings.put(
            history, clear && history.isWorse(prediction) ? Finding.REGRESSION : Finding.UNUSUAL);
      }
    }
    return found ? findings : Map.of();
  }
}
