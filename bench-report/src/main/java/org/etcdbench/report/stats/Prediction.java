package org.etcdbench.report.stats;

import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.function.Function;
import org.etcdbench.core.util.Median;
import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * Compares a metric of a new result with the prediction from earlier results. Each result is one
 * observation. The expected variation is that between results, but at least that implied by their
 * runs. See {@code docs/reference/method.md}.
 *
 * @param baseSize the number of earlier results, at least 1
 * @param change the logarithm of new ÷ baseline
 * @param error the standard error of the change; 0 if the spread is unknown
 * @param superiority the fraction of earlier results below the new one, counting ties as half
 * @param spread the variation between results
 */
public record Prediction(
    int baseSize, double change, double error, double superiority, StartSpread spread) {

  /** Histograms have a resolution of 0.1%, so closer agreement is chance. */
  private static final double RESOLUTION = 0.001;

  private static final double TAIL = (1 - Sample.CONFIDENCE) / 2;

  public Prediction {
    Objects.requireNonNull(spread, "spread is null");
    Require.atLeast("baseSize", baseSize, 1);
  }

  /**
   * Creates a prediction from per-run scores.
   *
   * @param base the scores of each earlier result; at least one result
   * @param now the scores of the new result
   * @throws IllegalArgumentException if a result has no scores, or a score is not positive
   */
  public static Prediction of(List<List<Double>> base, List<Double> now, StartSpread spread) {
    List<ResultLevel> before = base.stream().map(ResultLevel::of).toList();
    ResultLevel level = ResultLevel.of(now);
    double mean = before.stream().mapToDouble(ResultLevel::log).average().orElseThrow();
    double smaller = before.stream().mapToDouble(b -> larger(b.log(), level.log())).sum();
    OptionalDouble deviation = spread.deviation();
    double change = level.log() - mean;
    double error = 0;
    if (deviation.isPresent()) {
      error = error(before, level, deviation.getAsDouble(), level.variance().orElse(0));
      // one run that is worse still must not hide a change that even the nearest run shows
      double nearestShare =
          now.stream().mapToDouble(score -> (Math.log(score) - mean) / change).min().orElse(0);
      if (change != 0 && nearestShare > 0) {
        error = Math.min(error, error(before, level, deviation.getAsDouble(), 0) / nearestShare);
      }
    }
    return new Prediction(before.size(), change, error, smaller / before.size(), spread);
  }

  /** Reduces one result's scores to the logarithmic level used to estimate a spread. */
  public static double level(List<Double> scores) {
    return ResultLevel.of(scores).log();
  }

  private static double larger(double before, double now) {
    return before == now ? 0.5 : before < now ? 1 : 0;
  }

  private static double error(
      List<ResultLevel> base, ResultLevel now, double deviation, double ownVariance) {
    double least = Math.max(deviation, RESOLUTION);
    // floor the variance, since a few results may agree unusually well by chance
    double ofOne = Math.max(least * least, median(base, ResultLevel::variance));
    double runsBefore = base.stream().mapToInt(ResultLevel::runs).average().orElse(1);
    double fewer =
        median(base, ResultLevel::varianceOfRuns) * Math.max(0, 1.0 / now.runs() - 1 / runsBefore);
    double ofNow = Math.max(ofOne + fewer, ownVariance);
    return Math.sqrt(ofNow + ofOne / base.size());
  }

  /** Uses the median, so that one result with an outlier run cannot dominate. */
  private static double median(List<ResultLevel> base, Function<ResultLevel, OptionalDouble> part) {
    double[] values = base.stream().flatMapToDouble(level -> part.apply(level).stream()).toArray();
    return values.length == 0 ? 0 : Median.of(values);
  }

  /**
   * Widens the error for earlier results that depend on each other.
   *
   * @param results the number of independent ones that would give an equally precise mean
   */
  public Prediction withIndependent(double results) {
    double factor = Math.sqrt((1 + 1 / results) / (1 + 1.0 / baseSize));
    return new Prediction(baseSize, change, error * factor, superiority, spread);
  }

  /** The change in standard errors; 0 if the spread is unknown. */
  double errors() {
    return error == 0 ? 0 : change / error;
  }

  /** The two-sided p-value of the change; 1 if the spread is unknown. */
  public double p() {
    return spread.p(errors());
  }

  /** Returns the change as a ratio, with a 95% interval if the spread is known. */
  public RatioEstimate estimate() {
    return new RatioEstimate(
        RatioEstimate.Design.RESULTS,
        baseSize,
        1,
        Math.exp(change),
        interval(),
        p(),
        superiority,
        null);
  }

  private @Nullable Interval interval() {
    OptionalDouble errors = spread.errorsAbove(TAIL);
    if (errors.isEmpty()) {
      return null;
    }
    double margin = errors.getAsDouble() * error;
    return new Interval(Math.exp(change - margin), Math.exp(change + margin));
  }
}
