package org.etcdbench.report.gate;

import com.google.common.math.Quantiles;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.report.stats.Prediction;
import org.etcdbench.report.stats.StartSpread;

/** The two ways in which a metric gets a new level: it improves, or a loss is accepted. */
final class NewLevels {
  /** The difference of two results at one level is within 3 deviations 97% of the time. */
  private static final double SAME_LEVEL_DEVIATIONS = 3;

  /** The median absolute deviation of a normal distribution, in standard deviations. */
  private static final double MAD = 0.6745;

  private NewLevels() {}

  /**
   * The level of the latest results, if they are enough to show an improvement. Their mean is
   * tested as if it were one result, because neighboring results share their luck.
   *
   * @param better the results in a row that are better than the baseline
   * @param ofLast compares the last of them with the baseline
   * @param alpha the two-sided significance level
   */
  static Optional<Level> improved(
      List<Observation> better, Level baseline, Prediction ofLast, double tolerance, double alpha) {
    double before = baseline.mean();
    for (int from = 0; better.size() - from >= StartSpread.LEAST_RESULTS; from++) {
      List<Observation> latest = better.subList(from, better.size());
      double gain = new Level(latest, List.of()).mean() - before;
      // an ordinary result must not complete a lucky streak
      boolean allNearer = latest.stream().allMatch(one -> 2 * (one.level() - before) / gain > 1);
      if (allNearer
          && Math.abs(gain) > Math.log1p(tolerance)
          && ofLast.spread().p(gain / ofLast.error()) <= alpha) {
        return Optional.of(Level.of(latest, tolerance));
      }
    }
    return Optional.empty();
  }

  /**
   * The results at the level of an accepted one, which leaves out the earlier steps of a loss.
   *
   * @param worse the results in a row that are worse than the baseline; the last is accepted
   * @param usualDeviation that of the baseline's logarithms; 0 if unknown
   */
  static List<Observation> accepted(
      List<Observation> worse, double usualDeviation, double tolerance) {
    double accepted = worse.get(worse.size() - 1).level();
    double deviation = Math.max(usualDeviation, deviation(worse));
    double limit = Math.max(Math.log1p(tolerance), SAME_LEVEL_DEVIATIONS * deviation);
    return worse.stream().filter(one -> Math.abs(one.level() - accepted) <= limit).toList();
  }

  /** The noise of neighboring results, which neither a step nor a slope raises; 0 if too few. */
  private static double deviation(List<Observation> results) {
    if (results.size() < StartSpread.LEAST_RESULTS) {
      return 0;
    }
    List<Double> steps =
        IntStream.range(1, results.size())
            .mapToObj(i -> results.get(i).level() - results.get(i - 1).level())
            .toList();
    double slope = Quantiles.median().compute(steps);
    List<Double> noise = steps.stream().map(step -> Math.abs(step - slope)).toList();
    return Quantiles.median().compute(noise) / MAD / Math.sqrt(2);
  }
}
