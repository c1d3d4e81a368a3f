package org.etcdbench.report.metric;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;

/** The pseudo-values of a test's runs: n × the value of all − (n − 1) × that of the others. */
final class Jackknife {
  private Jackknife() {}

  /** Takes linear time for the rates and means that reports show, and otherwise quadratic time. */
  static double[] pseudoValues(Metric metric, ScenarioResult row) {
    if (metric.value() instanceof WeightedMean mean) {
      return ofMean(metric, row, mean.weight());
    }
    return metric.aggregation().perRun() ? ofMean(metric, row, run -> 1) : byCombining(metric, row);
  }

  /** Leaving out a run of weight w and value v moves the mean m by w × (m − v) ÷ (W − w). */
  private static double[] ofMean(
      Metric metric, ScenarioResult row, ToDoubleFunction<Measured> weightOf) {
    List<Measured> runs = Measured.runs(row);
    double all = metric.of(Measured.of(row));
    double total = runs.stream().mapToDouble(weightOf).sum();
    return runs.stream()
        .mapToDouble(
            run -> {
              double weight = weightOf.applyAsDouble(run);
              double shift = weight == 0 ? 0 : weight * (all - metric.of(run)) / (total - weight);
              return all - (runs.size() - 1) * shift;
            })
        .toArray();
  }

  static double[] byCombining(Metric metric, ScenarioResult row) {
    List<RunResult> runs = row.measuredRuns();
    double all = metric.of(Measured.of(row));
    double[] pseudoValues = new double[runs.size()];
    for (int left = 0; left < runs.size(); left++) {
      List<RunResult> others = new ArrayList<>(runs);
      others.remove(left);
      pseudoValues[left] = runs.size() * all - others.size() * metric.of(Measured.ofRuns(others));
    }
    return pseudoValues;
  }
}
