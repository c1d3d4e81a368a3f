package org.etcdbench.report.compare;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.WalCounter;
import org.etcdbench.report.stats.BatchMeans;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.stats.RatioEstimate;
import org.jspecify.annotations.Nullable;

/**
 * The difference in one metric between two scenarios.
 *
 * @param base the baseline's value over all runs; NaN if unavailable
 * @param other the other scenario's value over all runs; NaN if unavailable
 * @param ratio the estimate of other / base; null if it cannot be estimated
 * @param whyNot why the ratio is null; otherwise empty
 * @param adjustedP the p-value adjusted for multiple comparisons; NaN without a ratio
 */
public record Difference(
    Metric metric,
    double base,
    double other,
    @Nullable RatioEstimate ratio,
    String whyNot,
    double adjustedP) {

  /** The significance level for adjusted p-values. */
  private static final double ALPHA = 0.05;

  /** Histograms have a precision of 0.1%, so differences below twice that are ignored. */
  static final double RESOLUTION = 0.002;

  private static final String UNEQUAL_WORK = "the members stored different amounts of data";

  public Difference {
    Objects.requireNonNull(metric, "metric is null");
    Objects.requireNonNull(whyNot, "whyNot is null");
    if ((ratio == null) == whyNot.isEmpty()) {
      throw new IllegalArgumentException("exactly one of ratio and whyNot must be set");
    }
  }

  /** Creates a difference without adjusting for multiple comparisons. */
  public Difference(
      Metric metric, double base, double other, @Nullable RatioEstimate ratio, String whyNot) {
    this(metric, base, other, ratio, whyNot, ratio == null ? Double.NaN : ratio.p());
  }

  Difference withAdjustedP(double p) {
    return new Difference(metric, base, other, ratio, whyNot, p);
  }

  /** Whether there are enough runs for a significance test. */
  boolean isJudged() {
    return ratio != null && ratio.interval() != null;
  }

  /**
   * The quotient of the two figures, with a t interval. Runs of one result are compared in pairs,
   * and single runs by their iterations, if there are enough of these. Members' costs in results
   * that alternated get the same paired estimate as in {@code gate}.
   *
   * @param sameResult whether both are rows of one result, so that their runs are paired in time
   */
  public static Difference of(
      Metric metric, ScenarioResult base, ScenarioResult other, boolean sameResult) {
    return estimated(metric, base, other, scored -> quotient(scored, base, other, sameResult));
  }

  /**
   * Like {@link #of} for separate results, with an error that their runs do not show.
   *
   * @param logError the standard deviation of that error's logarithm
   */
  static Difference withError(
      Metric metric, ScenarioResult base, ScenarioResult other, double logError) {
    return estimated(
        metric,
        base,
        other,
        scored ->
            InvocationError.widened(
                quotient(scored, base, other, false),
                scores(scored, base),
                scores(scored, other),
                logError));
  }

  /**
   * Takes the interval and significance from the difference in the reciprocal metric, so that both
   * get one verdict. The ratio stays the quotient of its own figures.
   */
  Difference asReciprocalOf(Difference inverse) {
    RatioEstimate decided = inverse.ratio();
    Interval range = decided == null ? null : decided.interval();
    if (ratio == null || decided == null || range == null) {
      return this;
    }
    Interval inverted =
        new Interval(
            Math.min(ratio.ratio(), 1 / range.high()), Math.max(ratio.ratio(), 1 / range.low()));
    LogEstimate logs = decided.logs();
    RatioEstimate tested =
        ratio.withTest(inverted, decided.p(), logs == null ? null : logs.reciprocal());
    return new Difference(metric, base, other, tested, "", inverse.adjustedP());
  }

  /**
   * Like {@link #of} for separate results, with {@code gate}'s Hodges-Lehmann ratio and rank test.
   */
  public static Difference byRanks(Metric metric, ScenarioResult base, ScenarioResult other) {
    return estimated(metric, base, other, scored -> ranks(scored, base, other));
  }

  private static Difference estimated(
      Metric metric,
      ScenarioResult base,
      ScenarioResult other,
      Function<Metric, RatioEstimate> ratio) {
    Metric scored = metric.atEqualWork(List.of(base, other));
    double baseValue = scored.ifSupported(Measured.of(base));
    double otherValue = scored.ifSupported(Measured.of(other));
    return missing(metric, base)
        .or(() -> missing(metric, other))
        .or(
            () ->
                Optional.of(WalCounter.DIFFERS)
                    .filter(any -> !WalCounter.comparable(metric, base, other)))
        .or(() -> missing(scored, base).or(() -> missing(scored, other)).map(any -> UNEQUAL_WORK))
        .map(whyNot -> new Difference(metric, baseValue, otherValue, null, whyNot))
        .orElseGet(() -> new Difference(metric, baseValue, otherValue, ratio.apply(scored), ""));
  }

  /** The estimated ratio; empty if it cannot be estimated. */
  public Optional<RatioEstimate> estimate() {
    return Optional.ofNullable(ratio);
  }

  /** Whether the ratio was estimated with the given design. */
  public boolean has(RatioEstimate.Design design) {
    return ratio != null && ratio.design() == design;
  }

  /** The outcome of the significance test. */
  public enum Shown {
    /** The difference is statistically significant. */
    DIFFERENT,
    /**
     * The interval contains 1, the adjusted p-value is too high, or the difference is below the
     * histogram resolution.
     */
    NOTHING,
    /** There are too few runs for an interval. */
    TOO_FEW_RUNS,
    /** One side has no usable measurement. */
    NOT_MEASURED
  }

  public Shown shown() {
    if (ratio == null) {
      return Shown.NOT_MEASURED;
    }
    Interval interval = ratio.interval();
    if (interval == null) {
      return Shown.TOO_FEW_RUNS;
    }
    boolean chance = interval.contains(1) || adjustedP > ALPHA;
    return chance || Math.abs(ratio.ratio() - 1) < RESOLUTION ? Shown.NOTHING : Shown.DIFFERENT;
  }

  /**
   * The interval that reports show, which contains 1 unless the difference is significant. It is
   * wider than the estimate's own if that lacks the reason for the verdict: the adjustment for the
   * other ratios, or the histograms' resolution. Empty if there are too few runs.
   */
  public Optional<Interval> interval() {
    if (ratio == null || !unconfirmed()) {
      return estimate().flatMap(RatioEstimate::interval95);
    }
    double value = ratio.ratio();
    LogEstimate logs = ratio.logs();
    Interval tested =
        logs == null ? ratio.interval95().orElseThrow() : logs.interval(value, adjustedP);
    return Optional.of(
        tested.contains(1)
            ? tested
            : new Interval(
                Math.min(tested.low(), value - RESOLUTION),
                Math.max(tested.high(), value + RESOLUTION)));
  }

  /**
   * Whether the ratio's own 95% interval excludes 1, although the difference is not significant.
   */
  public boolean unconfirmed() {
    return shown() == Shown.NOTHING
        && estimate()
            .flatMap(RatioEstimate::interval95)
            .filter(range -> !range.contains(1))
            .isPresent();
  }

  private static Optional<String> missing(Metric metric, ScenarioResult row) {
    double[] scores = scores(metric, row);
    if (scores.length == 0) {
      return Optional.of("nothing was measured");
    }
    if (metric.withheldBy(row.verdict())) {
      return Optional.of("withheld because of load generator delays");
    }
    if (Arrays.stream(scores).anyMatch(Double::isNaN)) {
      if (metric.cost().isPresent()) {
        return Optional.of("not measured in every run");
      }
      return Optional.of(
          row.importedRow().isPresent()
              ? "not in the imported data"
              : "a run has too few requests for this metric");
    }
    return Arrays.stream(scores).allMatch(score -> score > 0 && Double.isFinite(score))
        ? Optional.empty()
        : Optional.of("a run has a value of 0, so no ratio can be computed");
  }

  private static double[] scores(Metric metric, ScenarioResult row) {
    return metric.supportedOverRuns(row).stream().mapToDouble(score -> score).toArray();
  }

  private static RatioEstimate quotient(
      Metric metric, ScenarioResult base, ScenarioResult other, boolean sameResult) {
    if (!sameResult && metric.aggregation().perRun() && RunPairs.alternated(base, other)) {
      return RatioEstimate.trimmed(scores(metric, base), scores(metric, other));
    }
    double ratio = metric.of(Measured.of(other)) / metric.of(Measured.of(base));
    if (hasBatches(metric, base) && hasBatches(metric, other)) {
      return RatioEstimate.ofFigures(
          RatioEstimate.Design.WITHIN_RUN,
          ratio,
          BatchMeans.of(parts(metric, base)),
          BatchMeans.of(parts(metric, other)));
    }
    double[] baseScores = scores(metric, base);
    boolean pairs =
        sameResult
            && baseScores.length >= LogEstimate.MIN_RUNS
            && RunPairs.sameRepetitions(base, other);
    return RatioEstimate.ofFigures(
        pairs ? RatioEstimate.Design.PAIRED : RatioEstimate.Design.UNPAIRED,
        ratio,
        baseScores,
        scores(metric, other));
  }

  private static RatioEstimate ranks(Metric metric, ScenarioResult base, ScenarioResult other) {
    if (hasBatches(metric, base) && hasBatches(metric, other)) {
      return RatioEstimate.withinRun(parts(metric, base), parts(metric, other));
    }
    return RatioEstimate.unpaired(scores(metric, base), scores(metric, other));
  }

  /** Whether the row is a single run with enough iterations to estimate from. */
  private static boolean hasBatches(Metric metric, ScenarioResult row) {
    return row.measuredRuns().size() == 1 && enough(parts(metric, row));
  }

  private static double[] parts(Metric metric, ScenarioResult row) {
    return row.measuredRuns().stream()
        .flatMap(run -> run.measured().stream())
        .mapToDouble(iteration -> metric.ifSupported(Measured.of(iteration)))
        .toArray();
  }

  private static boolean enough(double[] parts) {
    return parts.length >= BatchMeans.LEAST_PARTS
        && Arrays.stream(parts).allMatch(part -> part > 0 && Double.isFinite(part));
  }
}
