package org.etcdbench.report.stats;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.etcdbench.core.util.Median;
import org.jspecify.annotations.Nullable;

/**
 * The estimated ratio between the scores of two groups.
 *
 * <p>{@link #ofFigures} adds a Student t interval to the quotient of two printed figures, and
 * {@link #trimmed} is for pairs. The other factories use ranks: the Hodges-Lehmann estimate on
 * logarithms (1963) with its exact interval (Moses; Bauer 1972) and the exact p of the rank test,
 * or the normal approximation above 100 scores. See docs/reference/method.md.
 *
 * @param baseSize the number of base scores, at least 1
 * @param size the number of scores in the other group, at least 1
 * @param ratio other ÷ base
 * @param interval the 95% interval; null if there are too few scores
 * @param p the two-sided p-value
 * @param superiority the fraction of pairs in which the other score is larger, counting ties as
 *     half; 0.5 means no difference (Vargha and Delaney's A, 2000)
 * @param logs the t distribution behind the interval; null if the interval has another source
 */
public record RatioEstimate(
    Design design,
    int baseSize,
    int size,
    double ratio,
    @Nullable Interval interval,
    double p,
    double superiority,
    @Nullable LogEstimate logs) {

  private static final double ALPHA = 1 - Sample.CONFIDENCE;

  public RatioEstimate {
    Objects.requireNonNull(design, "design is null");
    if (baseSize < 1 || size < 1) {
      throw new IllegalArgumentException(
          "baseSize and size must be >= 1, got: " + baseSize + ", " + size);
    }
  }

  /** The experimental design that relates the two groups. */
  public enum Design {
    /** Independent runs. */
    UNPAIRED,
    /** Interleaved runs, paired by index. */
    PAIRED,
    /** Batches of one run per side, which do not capture run-to-run variation. */
    WITHIN_RUN,
    /** One result against earlier results; see {@link Prediction}. */
    RESULTS
  }

  /**
   * Estimates the ratio from independent runs.
   *
   * @throws IllegalArgumentException if a group is empty or a score is not a positive number, so
   *     that missing data never appears as "no difference"
   */
  public static RatioEstimate unpaired(double[] base, double[] other) {
    return independent(Design.UNPAIRED, base, other);
  }

  /**
   * Estimates the ratio from the batch means of one run per side.
   *
   * @throws IllegalArgumentException as {@link #unpaired}, or if there are too few parts
   * @see BatchMeans
   */
  public static RatioEstimate withinRun(double[] base, double[] other) {
    return independent(Design.WITHIN_RUN, BatchMeans.of(base), BatchMeans.of(other));
  }

  private static RatioEstimate independent(Design design, double[] base, double[] other) {
    double[] a = logarithms(base);
    double[] b = logarithms(other);
    int n = a.length;
    int m = b.length;
    double[] differences = new double[n * m];
    Arrays.setAll(differences, i -> b[i / n] - a[i % n]);
    Arrays.sort(differences);
    double[] pooled = DoubleStream.concat(Arrays.stream(b), Arrays.stream(a)).toArray();
    int[] ranks = MidRanks.doubled(pooled);
    int sum = Arrays.stream(ranks, 0, m).sum();
    SumDistribution without = RankSum.withoutTies(m, n);
    boolean tied = Arrays.stream(ranks).distinct().count() < ranks.length;
    int least = m * (m + 1);
    return new RatioEstimate(
        design,
        n,
        m,
        Math.exp(Median.of(differences)),
        interval(differences, u -> without.upTo(least + 2 * u)),
        (tied ? RankSum.of(ranks, m) : without).twoSided(sum),
        (sum - least) / (2.0 * n * m),
        null);
  }

  /**
   * The quotient of two figures, with a t interval on the logarithms of the scores behind them.
   * There is an interval from {@link LogEstimate#MIN_RUNS} scores per side.
   *
   * @param design {@code PAIRED} pairs the scores by index; any other uses Welch's test
   * @throws IllegalArgumentException as {@link #unpaired}
   */
  public static RatioEstimate ofFigures(
      Design design, double ratio, double[] base, double[] other) {
    boolean paired = design == Design.PAIRED;
    Optional<LogEstimate> spread =
        paired ? LogEstimate.paired(base, other) : LogEstimate.unpaired(base, other);
    double meanSign = paired ? meanSignOfPairs(base, other) : meanSignOfAll(base, other);
    return new RatioEstimate(
        design,
        base.length,
        other.length,
        ratio,
        spread.map(known -> known.interval95(ratio)).orElse(null),
        spread.map(known -> known.pBeyond(1)).orElse(1.0),
        (1 + meanSign) / 2,
        spread.orElse(null));
  }

  private static double meanSignOfPairs(double[] base, double[] other) {
    return IntStream.range(0, base.length)
        .mapToDouble(i -> Math.signum(other[i] - base[i]))
        .average()
        .orElse(0);
  }

  /** The mean sign of the differences of all pairs, from one pass over the sorted scores. */
  private static double meanSignOfAll(double[] base, double[] other) {
    double[] sorted = Arrays.stream(base).sorted().toArray();
    int below = 0;
    int notAbove = 0;
    long signs = 0;
    for (double score : Arrays.stream(other).sorted().toArray()) {
      while (below < sorted.length && sorted[below] < score) {
        below++;
      }
      while (notAbove < sorted.length && sorted[notAbove] <= score) {
        notAbove++;
      }
      signs += below - (sorted.length - notAbove);
    }
    return signs / ((double) base.length * other.length);
  }

  /**
   * Compares at least two pairs of runs by the {@linkplain LogEstimate#trimmed trimmed mean} of
   * their log ratios.
   */
  public static RatioEstimate trimmed(double[] base, double[] other) {
    LogEstimate logs = LogEstimate.trimmed(base, other).orElseThrow();
    double ratio = Math.exp(logs.meanLog());

    return new RatioEstimate(
        Design.PAIRED,
        base.length,
        other.length,
        ratio,
        logs.interval95(ratio),
        logs.pBeyond(1),
        (1 + meanSignOfPairs(base, other)) / 2,
        logs);
  }

  /** Returns the same ratio with the outcome of another significance test. */
  public RatioEstimate withTest(Interval interval, double p, @Nullable LogEstimate logs) {
    return new RatioEstimate(design, baseSize, size, ratio, interval, p, superiority, logs);
  }

  /** The 95% interval; empty if there are too few scores. */
  public Optional<Interval> interval95() {
    return Optional.ofNullable(interval);
  }

  /**
   * Returns the interval from the k-th smallest to the k-th largest difference, for the largest k
   * whose two tails total at most 5%.
   *
   * @param upTo the cumulative distribution function of the statistic
   */
  private static @Nullable Interval interval(double[] sorted, IntToDoubleFunction upTo) {
    int k = 0;
    while (k < sorted.length && 2 * upTo.applyAsDouble(k) <= ALPHA) {
      k++;
    }
    return k == 0
        ? null
        : new Interval(Math.exp(sorted[k - 1]), Math.exp(sorted[sorted.length - k]));
  }

  static double[] logarithms(double[] scores) {
    if (scores.length == 0) {
      throw new IllegalArgumentException("there must be at least one score");
    }
    for (double score : scores) {
      if (!(score > 0 && score < Double.POSITIVE_INFINITY)) {
        throw new IllegalArgumentException("scores must be positive numbers, got: " + score);
      }
    }
    return Arrays.stream(scores).map(Math::log).toArray();
  }
}
