package org.etcdbench.report.stats;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.TDistribution;

/**
 * A positive value, or a ratio of two, with a Student t interval on the logarithms of its runs.
 *
 * @param meanLog mean of the natural logarithms; for a ratio, the difference of two such means
 * @param standardError of {@code meanLog}
 * @param degreesOfFreedom of the standard error, at least 1
 */
public record LogEstimate(double meanLog, double standardError, double degreesOfFreedom) {
  /** A single run does not show how runs vary. */
  public static final int MIN_RUNS = 2;

  /** With fewer pairs, trimming would leave too few degrees of freedom. */
  private static final int MIN_TRIMMED_PAIRS = 8;

  /** With this many degrees of freedom, Student's t is practically the normal distribution. */
  private static final double NORMAL_FREEDOM = 1e6;

  /** Keeps the bounds of two runs at a strict level within the range of a double. */
  private static final double MAX_HALF_WIDTH = 600;

  /** Estimates one value; empty with fewer than {@link #MIN_RUNS} scores. */
  public static Optional<LogEstimate> of(double... scores) {
    return ofLogs(RatioEstimate.logarithms(scores));
  }

  /** Estimates other / base from the same number of runs on each side, paired by index. */
  public static Optional<LogEstimate> paired(double[] base, double[] other) {
    return of(IntStream.range(0, base.length).mapToDouble(i -> other[i] / base[i]).toArray());
  }

  /**
   * Like {@link #paired}, but robust against outliers: the mean without the lowest and the highest
   * fifth of the ratios, with the winsorized standard error (Tukey and McLaughlin 1963).
   */
  public static Optional<LogEstimate> trimmed(double[] base, double[] other) {
    int n = base.length;
    if (n < MIN_TRIMMED_PAIRS) {
      return paired(base, other);
    }
    double[] logs =
        IntStream.range(0, n).mapToDouble(i -> Math.log(other[i] / base[i])).sorted().toArray();
    int cut = n / 5;
    int kept = n - 2 * cut;
    Arrays.fill(logs, 0, cut, logs[cut]);
    Arrays.fill(logs, n - cut, n, logs[n - cut - 1]);
    double squares = Math.pow(Sample.of(logs).standardDeviation(), 2) * (n - 1);
    double mean = Arrays.stream(logs, cut, n - cut).sum() / kept;
    return Optional.of(new LogEstimate(mean, Math.sqrt(squares / (kept * (kept - 1.0))), kept - 1));
  }

  /** Estimates other / base from independent runs, whose variances may differ (Welch 1947). */
  public static Optional<LogEstimate> unpaired(double[] base, double[] other) {
    return of(base).flatMap(a -> of(other).map(b -> b.dividedBy(a)));
  }

  private static Optional<LogEstimate> ofLogs(double[] logs) {
    if (logs.length < MIN_RUNS) {
      return Optional.empty();
    }
    Sample sample = Sample.of(logs);
    double error = sample.standardDeviation() / Math.sqrt(logs.length);
    return Optional.of(new LogEstimate(sample.mean(), error, logs.length - 1));
  }

  private LogEstimate dividedBy(LogEstimate base) {
    double error = Math.hypot(standardError, base.standardError);
    double freedom =
        error == 0
            ? degreesOfFreedom + base.degreesOfFreedom
            : 1
                / (Math.pow(standardError / error, 4) / degreesOfFreedom
                    + Math.pow(base.standardError / error, 4) / base.degreesOfFreedom);
    return new LogEstimate(meanLog - base.meanLog, error, freedom);
  }

  /**
   * Adds an independent error of known size, with the Welch-Satterthwaite degrees of freedom (JCGM
   * 100:2008, sections 5.1.2 and G.4).
   *
   * @param logError the standard deviation of that error's logarithm
   */
  public LogEstimate withError(double logError) {
    if (logError == 0) {
      return this;
    }
    double error = Math.hypot(standardError, logError);
    return new LogEstimate(
        meanLog,
        error,
        Math.min(NORMAL_FREEDOM, degreesOfFreedom * Math.pow(error / standardError, 4)));
  }

  /**
   * The 95% interval. A percentile of all runs together can lie outside the interval of the runs'
   * own percentiles. The interval then also covers the same margin around that reported value,
   * which is no more certain than the runs' mean.
   */
  public Interval interval95(double reported) {
    return atConfidence(Sample.CONFIDENCE, reported);
  }

  /**
   * The interval of a ratio that is tested together with others, which contains 1 unless the ratio
   * is significant. A correction for several tests holds each to a stricter level than 5%: the one
   * at which its adjusted p-value would be 5%. If a ratio passes at 5% but fails at that level, its
   * interval has that level. Every other ratio keeps its 95% interval.
   *
   * @param adjustedP {@code pBeyond(1)} after the correction
   */
  public Interval interval(double reported, double adjustedP) {
    double alpha = 1 - Sample.CONFIDENCE;
    Interval alone = interval95(reported);
    return adjustedP <= alpha || alone.contains(1)
        ? alone
        : atConfidence(1 - alpha * pBeyond(1) / adjustedP, reported);
  }

  /** The estimate of the inverse ratio. */
  public LogEstimate reciprocal() {
    return new LogEstimate(-meanLog, standardError, degreesOfFreedom);
  }

  private Interval atConfidence(double confidence, double reported) {
    double t = distribution().inverseCumulativeProbability((1 + confidence) / 2);
    double halfWidth = Math.min(MAX_HALF_WIDTH, t * standardError);
    Interval ofRuns = new Interval(Math.exp(meanLog - halfWidth), Math.exp(meanLog + halfWidth));
    return ofRuns.contains(reported)
        ? ofRuns
        : new Interval(
            Math.min(ofRuns.low(), reported * Math.exp(-halfWidth)),
            Math.max(ofRuns.high(), reported * Math.exp(halfWidth)));
  }

  /**
   * The two-sided p-value of the hypothesis that a ratio is within a factor of 1.
   *
   * @param factor at least 1; 1 tests for any difference
   */
  public double pBeyond(double factor) {
    double excess = Math.abs(meanLog) - Math.log(factor);
    if (excess <= 0) {
      return 1;
    }
    return standardError == 0
        ? 0
        : 2 * distribution().cumulativeProbability(-excess / standardError);
  }

  /**
   * The smallest true ratio whose estimate, with probability {@code power}, is both significant at
   * the two-sided level {@code alpha} and above {@code limit}.
   */
  public double detectable(double alpha, double power, double limit) {
    TDistribution t = distribution();
    double significant = t.inverseCumulativeProbability(1 - alpha / 2) * standardError;
    return Math.exp(
        Math.max(significant, Math.log(limit))
            + t.inverseCumulativeProbability(power) * standardError);
  }

  private TDistribution distribution() {
    // no generator is needed for probabilities, and creating the default one is slow
    return new TDistribution(null, degreesOfFreedom);
  }
}
