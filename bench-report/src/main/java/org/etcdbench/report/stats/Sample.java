package org.etcdbench.report.stats;

import java.util.Arrays;
import java.util.List;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;

/**
 * Descriptive statistics of a list of scores. Undefined statistics are NaN, and a NaN score
 * propagates to everything except percentiles. Immutable and thread-safe.
 *
 * <p>Sums are computed in input order, as in JMH's {@code AbstractStatistics}, so the results match
 * JMH's bit for bit.
 */
public final class Sample {

  /** The confidence of every error that JMH prints. */
  public static final double JMH_CONFIDENCE = 0.999;

  /** The confidence level of etcd-bench's intervals. */
  public static final double CONFIDENCE = 0.95;

  /** JMH gives no error for fewer scores. */
  private static final int MIN_FOR_JMH_ERROR = 3;

  private static final int MIN_FOR_INTERVAL = 2;

  private final double[] scores;

  private Sample(double[] scores) {
    this.scores = scores;
  }

  /** Creates a sample, which may be empty. */
  public static Sample of(double... scores) {
    return new Sample(scores.clone());
  }

  /** Concatenates the lists into one sample. */
  public static Sample pooled(List<List<Double>> lists) {
    return new Sample(lists.stream().flatMap(List::stream).mapToDouble(d -> d).toArray());
  }

  public int size() {
    return scores.length;
  }

  /** The arithmetic mean; NaN for an empty sample. */
  public double mean() {
    double sum = 0;
    for (double score : scores) {
      sum += score;
    }
    return scores.length == 0 ? Double.NaN : sum / scores.length;
  }

  /** The sample standard deviation, with divisor n − 1; NaN for fewer than two scores. */
  public double standardDeviation() {
    if (scores.length < 2) {
      return Double.NaN;
    }
    double mean = mean();
    double squares = 0;
    for (double score : scores) {
      squares += Math.pow(score - mean, 2);
    }
    return Math.sqrt(squares / (scores.length - 1));
  }

  /**
   * The half-width of the mean's 99.9% t interval, like JMH's {@code getMeanErrorAt(0.999)}; NaN
   * for fewer than three scores.
   */
  public double jmhError() {
    return scores.length < MIN_FOR_JMH_ERROR ? Double.NaN : halfWidth(JMH_CONFIDENCE);
  }

  /**
   * Half the width of the 95 % t-interval of the mean, in the scores' unit; NaN for fewer than two
   * scores. The scores must be independent: runs are, iterations of one run are not.
   */
  public double halfWidth95() {
    return scores.length < MIN_FOR_INTERVAL ? Double.NaN : halfWidth(CONFIDENCE);
  }

  private double halfWidth(double confidence) {
    // no generator is needed for quantiles, and creating the default one is slow
    TDistribution t = new TDistribution(null, scores.length - 1);
    double quantile = t.inverseCumulativeProbability(1 - (1 - confidence) / 2);
    return quantile * standardDeviation() / Math.sqrt(scores.length);
  }

  /**
   * Computes a percentile as JMH does, at position p(n + 1)/100 (the commons-math3 default). Rank 0
   * gives the minimum. Ignores NaN scores, and returns NaN for an empty sample.
   *
   * @param rank 0..100
   */
  public double percentile(double rank) {
    if (!(rank >= 0 && rank <= 100)) {
      throw new IllegalArgumentException("rank must be 0..100, got: " + rank);
    }
    if (rank == 0) {
      return Arrays.stream(scores).filter(s -> !Double.isNaN(s)).min().orElse(Double.NaN);
    }
    return new Percentile().evaluate(scores, rank);
  }
}
