package org.etcdbench.report.stats;

import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * A figure of a new result against what earlier ones predict for it. Each result is one draw: the
 * new one may be off by as much as results differ from each other, and by no less than the scatter
 * of the runs within it explains. See {@code docs/design/statistics.md}.
 *
 * @param baseSize results that predict it, at least 1
 * @param change logarithm of now ÷ before
 * @param error the standard error of that change; 0 where the spread is unknown
 * @param superiority the share of the earlier results in which the figure was smaller than now,
 *     ties half
 * @param spread between results
 */
public record Prediction(
    int baseSize, double change, double error, double superiority, StartSpread spread) {

  /** Histograms hold values to 0.1 %: results that agree better do so by chance. */
  private static final double RESOLUTION = 0.001;

  private static final double TAIL = (1 - Sample.CONFIDENCE) / 2;

  public Prediction {
    Objects.requireNonNull(spread, "spread is null");
    if (baseSize < 1) {
      throw new IllegalArgumentException("baseSize must be >= 1, got: " + baseSize);
    }
  }

  /**
   * Of the scores of runs.
   *
   * @param base those of each earlier result, at least one
   * @param now those of the new one
   * @throws IllegalArgumentException if a result has none, or a score is not a positive number
   */
  public static Prediction of(List<List<Double>> base, List<Double> now, StartSpread spread) {
    List<ResultLevel> before = base.stream().map(ResultLevel::of).toList();
    ResultLevel level = ResultLevel.of(now);
    double mean = before.stream().mapToDouble(ResultLevel::log).average().orElseThrow();
    double smaller = before.stream().mapToDouble(b -> larger(b.log(), level.log())).sum();
    OptionalDouble deviation = spread.deviation();
    return new Prediction(
        before.size(),
        level.log() - mean,
        deviation.isPresent() ? error(before, level, deviation.getAsDouble()) : 0,
        smaller / before.size(),
        spread);
  }

  /** The logarithm of a figure over the runs of one result, as a spread is made of. */
  public static double level(List<Double> scores) {
    return ResultLevel.of(scores).log();
  }

  private static double larger(double before, double now) {
    return before == now ? 0.5 : before < now ? 1 : 0;
  }

  private static double error(List<ResultLevel> base, ResultLevel now, double deviation) {
    double least = Math.max(deviation, RESOLUTION);
    // few results may by chance agree better than their own runs allow
    double ofOne = Math.max(least * least, median(base, ResultLevel::variance));
    double runsBefore = base.stream().mapToInt(ResultLevel::runs).average().orElse(1);
    double fewer =
        median(base, ResultLevel::varianceOfRuns) * Math.max(0, 1.0 / now.runs() - 1 / runsBefore);
    double ofNow = Math.max(ofOne + fewer, now.variance().orElse(0));
    return Math.sqrt(ofNow + ofOne / base.size());
  }

  private interface Part {
    OptionalDouble of(ResultLevel level);
  }

  /** A result in which a run went astray must not hide what all others tell. */
  private static double median(List<ResultLevel> base, Part part) {
    double[] sorted =
        base.stream().flatMapToDouble(level -> part.of(level).stream()).sorted().toArray();
    return sorted.length == 0 ? 0 : RatioEstimate.median(sorted);
  }

  /** How many standard errors the change is large; 0 where the spread is unknown. */
  double errors() {
    return error == 0 ? 0 : change / error;
  }

  /** How likely a change at least as large is by chance alone; 1 where the spread is unknown. */
  public double p() {
    return spread.p(errors());
  }

  /** The same as a ratio, with the 95 % interval of the change; without where nothing is known. */
  public RatioEstimate estimate() {
    return new RatioEstimate(
        RatioEstimate.Design.RESULTS, baseSize, 1, Math.exp(change), interval(), p(), superiority);
  }

  private @Nullable Interval interval() {
    OptionalDouble errors = spread.errorsAbove(TAIL);
    if (errors.isEmpty()) {
      return null;
    }
    double[] ends =
        DoubleStream.of(-1, 1)
            .map(side -> Math.exp(change + side * errors.getAsDouble() * error))
            .toArray();
    return new Interval(ends[0], ends[1]);
  }
}
