package org.etcdbench.report.stats;

import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import org.etcdbench.core.util.Median;

/**
 * A metric's runs in one result, reduced to a single observation.
 *
 * @param log the pseudomedian of the runs' logarithms (Hodges and Lehmann 1963), which tolerates
 *     one outlier in five
 * @param runs the number of runs, at least 1
 * @param ofRuns the variance of the runs' logarithms; 0 for a single run
 */
record ResultLevel(double log, int runs, double ofRuns) {

  /**
   * Summarizes per-run scores.
   *
   * @throws IllegalArgumentException if there are none, or one is not positive
   */
  static ResultLevel of(List<Double> scores) {
    double[] logs = RatioEstimate.logarithms(scores.stream().mapToDouble(s -> s).toArray());
    double deviation = logs.length == 1 ? 0 : Sample.of(logs).standardDeviation();
    double log = Median.of(walshAverages(logs));
    return new ResultLevel(log, logs.length, deviation * deviation);
  }

  /** Returns the sorted means of all pairs, including each value paired with itself. */
  private static double[] walshAverages(double[] values) {
    DoubleStream.Builder averages = DoubleStream.builder();
    for (int i = 0; i < values.length; i++) {
      for (int j = i; j < values.length; j++) {
        averages.add((values[i] + values[j]) / 2);
      }
    }
    return averages.build().sorted().toArray();
  }

  /** The variance between runs; empty for a single run. */
  OptionalDouble varianceOfRuns() {
    return runs == 1 ? OptionalDouble.empty() : OptionalDouble.of(ofRuns);
  }

  /** The variance of the level due to run-to-run noise; empty for a single run. */
  OptionalDouble variance() {
    return runs == 1 ? OptionalDouble.empty() : OptionalDouble.of(ofRuns / runs);
  }
}
