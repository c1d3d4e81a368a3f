package org.etcdbench.report.gate;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.Prediction;
import org.etcdbench.report.stats.StartSpread;
import org.etcdbench.report.trend.TrendChange;

/**
 * Follows one metric of one test through the earlier results, oldest first. A result that differs
 * from the current level stays out of it. Three in a row on one side start a new level, and so does
 * a change that {@code trend} confirms. {@link Replay} drives it. Not thread-safe.
 */
final class MetricHistory {
  /**
   * How a metric is judged.
   *
   * @param given the variation between results, if the user specified it
   * @param window the most results that form the baseline
   */
  record Rules(Metric metric, double tolerance, Optional<StartSpread> given, int window) {}

  /** Much stricter than a verdict, so that false alarms rarely reach it. */
  private static final double CLEAR_P = 0.001;

  private final Rules rules;
  private final List<Observation> all;

  /** The index at which {@code trend} starts the latest level. */
  private final int trendChange;

  private int next;
  private Level level = Level.EMPTY;
  private Optional<StartSpread> earlierSpread = Optional.empty();
  private List<Observation> far = List.of();

  /** The latest outliers in a row, all on one side of the level. */
  private final List<Observation> streak = new ArrayList<>();

  /**
   * Starts before the first result.
   *
   * @param all oldest first
   * @param changedAt the time of the latest change that {@code trend} confirms
   */
  MetricHistory(Rules rules, List<Observation> all, Instant changedAt) {
    this.rules = rules;
    this.all = List.copyOf(all);
    this.trendChange =
        (int) all.stream().filter(one -> one.startedAt().isBefore(changedAt)).count();
    restart(0);
  }

  Rules rules() {
    return rules;
  }

  /** The current level, limited to the window. */
  Level level() {
    return level.last(rules.window());
  }

  /** The variation at the current level, or else at an earlier one. */
  Optional<StartSpread> anySpread() {
    return ownSpread().or(() -> earlierSpread);
  }

  private Optional<StartSpread> ownSpread() {
    return rules
        .given()
        .or(level.last(Math.max(rules.window(), StartSpread.LEAST_RESULTS))::spread);
  }

  /**
   * Compares scores with the current level, which must not be empty. Until a new level has enough
   * results, it borrows the variation of the previous one, which is trusted for large changes only.
   */
  Prediction predict(List<Double> scores) {
    Optional<StartSpread> own = ownSpread();
    if (own.isPresent()) {
      return predict(level(), scores, own);
    }
    Prediction borrowed = predict(level(), scores, earlierSpread);
    return isLarge(borrowed) ? borrowed : predict(level(), scores, Optional.empty());
  }

  /** Compares scores with any level. */
  Prediction predict(Level base, List<Double> scores, Optional<StartSpread> spread) {
    List<List<Double>> before = base.results().stream().map(Observation::scores).toList();
    boolean peaks = rules.metric().aggregation() == Metric.Aggregation.MEAN_OF_PEAKS;
    RunPattern pattern = RunPattern.of(peaks ? before : List.of());
    return Prediction.of(
        before.stream().map(pattern::removedFrom).toList(),
        pattern.removedFrom(scores),
        spread.orElseGet(
            () -> new StartSpread.Unknown(Math.max(before.size(), level.results().size()))));
  }

  boolean isLarge(Prediction prediction) {
    return LargeChanges.isCertain(rules.metric(), prediction.estimate(), rules.tolerance());
  }

  /** Whether this metric alone shows a regression or a clear improvement. */
  boolean departs(Prediction prediction) {
    boolean worse = (prediction.change() > 0) == (rules.metric().better() == Metric.Better.LOWER);
    return differs(prediction, worse ? GateRules.ALPHA_OF_RESULTS : CLEAR_P);
  }

  private boolean differs(Prediction prediction, double alpha) {
    return Math.abs(prediction.change()) > Math.log1p(rules.tolerance())
        && (prediction.p() <= alpha || isLarge(prediction));
  }

  /** Whether this result comes next. It does not if it lacks the metric. */
  boolean isNext(String result) {
    return next < all.size() && all.get(next).result().equals(result);
  }

  /** Compares the next result with the level; empty if that has too few results. */
  Optional<Prediction> predictNext() {
    return next == trendChange || level.results().isEmpty() || anySpread().isEmpty()
        ? Optional.empty()
        : Optional.of(predict(all.get(next).scores()));
  }

  /**
   * Moves past the next result.
   *
   * @param changed whether the gate would have reported this metric as better or worse
   */
  void advance(boolean changed) {
    if (next == trendChange) {
      restart(next);
    }
    Observation result = all.get(next++);
    boolean young = level.results().size() < StartSpread.LEAST_RESULTS;
    if (!changed && !(young && far.contains(result))) {
      level = level.with(List.of(result));
      streak.clear();
      level = level.with(level.outliers().stream().filter(this::wasChance).toList());
      return;
    }
    if (!streak.isEmpty() && isAbove(streak.get(0)) != isAbove(result)) {
      streak.clear();
    }
    level = level.withOutlier(result);
    streak.add(result);
    int minBefore = rules.given().isPresent() ? 1 : TrendChange.POINTS_TO_CONFIRM;
    if (streak.size() == TrendChange.POINTS_TO_CONFIRM && level.results().size() >= minBefore) {
      List<Observation> confirming = List.copyOf(streak);
      restart(next - confirming.size());
      level = new Level(confirming, List.of());
    }
  }

  /**
   * Whether an outlier that did not last is within the usual variation after all. Leaving out every
   * false alarm would narrow the spread, and so cause the next one.
   */
  private boolean wasChance(Observation outlier) {
    return !far.contains(outlier) && !differs(predict(outlier.scores()), CLEAR_P);
  }

  private boolean isAbove(Observation result) {
    return result.level() > level.mean();
  }

  private void restart(int from) {
    earlierSpread = anySpread();
    level = Level.EMPTY;
    streak.clear();
    far =
        FarResults.among(
            all.subList(from, from < trendChange ? trendChange : all.size()), rules.tolerance());
  }
}
