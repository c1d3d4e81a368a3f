package org.etcdbench.report.gate;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The differences between runs that every result repeats. On shared members, a run's memory depends
 * on the tests that ran before it, which is the same every night and so is not noise.
 *
 * @param factors for each run, its usual ratio to the geometric mean of its result
 */
record RunPattern(List<Double> factors) {

  /**
   * Finds the pattern in the scores of several results. It is empty for one result, whose noise it
   * would remove, and for results with different numbers of runs.
   */
  static RunPattern of(List<List<Double>> results) {
    if (results.size() < 2 || results.stream().map(List::size).distinct().count() > 1) {
      return new RunPattern(List.of());
    }
    List<Double> means =
        IntStream.range(0, results.get(0).size())
            .mapToObj(
                run -> geometricMean(results.stream().map(scores -> scores.get(run)).toList()))
            .toList();
    double overall = geometricMean(means);
    return new RunPattern(means.stream().map(mean -> mean / overall).toList());
  }

  /** Keeps the geometric mean. Scores of another number of runs are returned unchanged. */
  List<Double> removedFrom(List<Double> scores) {
    return scores.size() == factors.size()
        ? IntStream.range(0, scores.size())
            .mapToObj(run -> scores.get(run) / factors.get(run))
            .toList()
        : scores;
  }

  private static double geometricMean(List<Double> values) {
    return Math.exp(values.stream().mapToDouble(Math::log).average().orElseThrow());
  }
}
