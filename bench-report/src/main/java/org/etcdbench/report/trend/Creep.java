package org.etcdbench.report.trend;

import java.util.Optional;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.regression.SimpleRegression;

/** Finds a gradual change in a series of logarithms, by the slope of a straight line. */
final class Creep {
  /** This second look at a series must add few false alarms to those of the first. */
  private static final double P_VALUE_FACTOR = 0.1;

  private Creep() {}

  /**
   * The best split of {@code series[from, to)}, with the p-value of the slope. Empty unless the
   * slope is significant and the two parts differ by enough.
   */
  static Optional<ChangePoint> in(double[] series, int from, int to, Limits limits) {
    if (to - from < 2 * LastingChanges.MIN_POINTS) {
      return Optional.empty();
    }
    double pValue = slopePValue(series, from, to);
    if (pValue >= P_VALUE_FACTOR * limits.maxPValue()) {
      return Optional.empty();
    }
    int split = bestSplit(series, from, to);
    double step = StudentT.mean(series, split, to) - StudentT.mean(series, from, split);
    return Optional.of(new Shift(pValue, Math.exp(step)))
        .filter(limits::accept)
        .map(shift -> new ChangePoint(split, 0, shift));
  }

  private static double slopePValue(double[] series, int from, int to) {
    SimpleRegression line = new SimpleRegression();
    for (int i = from; i < to; i++) {
      line.addData(i, series[i]);
    }
    double t = Math.abs(line.getSlope()) / line.getSlopeStdErr();
    return Double.isNaN(t)
        ? 1
        : 2 * new TDistribution(null, to - from - 2).cumulativeProbability(-t);
  }

  /** The split that explains most of the variance, with enough points on each side. */
  private static int bestSplit(double[] series, int from, int to) {
    double mean = StudentT.mean(series, from, to);
    int best = from + LastingChanges.MIN_POINTS;
    double most = 0;
    double sum = 0;
    for (int at = from + 1; at <= to - LastingChanges.MIN_POINTS; at++) {
      sum += series[at - 1] - mean;
      double explained = sum * sum / (at - from) / (to - at);
      if (at - from >= LastingChanges.MIN_POINTS && explained > most) {
        most = explained;
        best = at;
      }
    }
    return best;
  }
}
