package org.etcdbench.report.gate;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.Prediction;
import org.etcdbench.report.stats.StartSpread;

/**
 * Follows one metric of one test through the earlier results, oldest first. The baseline is the
 * first results of the current level, so that no loss can creep into it, and the latest ones show
 * the variation. A result that differs from the level stays out of it. {@link Replay} drives it.
 * Not thread-safe.
 */
final class MetricHistory {
  /**
   * How a metric is judged.
   *
   * @param given the variation between results, if the user specified it
   * @param window the most results that form the baseline
   */
  record Rules(Metric metric, double tolerance, Optional<StartSpread> given, int window) {}

  /** The gate's judgment of the metric in one result. */
  enum Finding {
    USUAL,
    /** The metric departs from its level, in a result in which some metric clearly does. */
    UNUSUAL,
    REGRESSION
  }

  /** Much stricter than a verdict, so that false alarms rarely reach it. */
  private static final double CLEAR_P = 0.001;

  /** A month of nights, so that the variation includes the machine's slower changes. */
  private static final int RESULTS_OF_SPREAD = 30;

  /** Two-sided. A result that continues a first failure needs less evidence than that had. */
  private static final double CONTINUED_P = 0.05;

  /**
   * Neighboring nights share some of their luck, and the baseline keeps it for good, so its mean is
   * taken to be as precise as that of half as many results. {@code LongSeriesTest} has the rates.
   */
  static final double INDEPENDENT_SHARE = 0.5;

  private final Rules rules;
  private final List<Observation> all;
  private final Set<String> accepted;

  /** The outliers that never join a level: those far from the first results, and lasting losses. */
  private final Set<Observation> excluded;

  private int next;
  private Level level = Level.EMPTY;
  private Optional<StartSpread> earlierSpread = Optional.empty();
  private Optional<Loss> loss = Optional.empty();

  private Optional<Streak> streak = Optional.empty();

  /** The results that stood out on either side. They may show the variation, but not the level. */
  private final Set<Observation> unusual = new HashSet<>();

  /**
   * Starts before the first result.
   *
   * @param all oldest first
   * @param accepted the IDs of the results whose loss the user has accepted
   */
  MetricHistory(Rules rules, List<Observation> all, Set<String> accepted) {
    this.rules = rules;
    this.all = List.copyOf(all);
    this.accepted = Set.copyOf(accepted);
    this.excluded = new HashSet<>(FarResults.amongFirst(all, rules.tolerance()));
    if (rules.given().isPresent()) {
      // even one good result is then a baseline, which later ones must not outvote
      List<Observation> others = all.stream().filter(one -> !excluded.contains(one)).toList();
      excluded.removeIf(far -> worseBy(far.level() - others.get(0).level()) < 0);
    }
  }

  Rules rules() {
    return rules;
  }

  /** The baseline, with all recent outliers. */
  Level level() {
    return new Level(
        settled().results().stream()
            .filter(one -> !unusual.contains(one))
            .limit(rules.window())
            .toList(),
        level.outliers());
  }

  /**
   * The first and the latest results of the level, without those that may be the beginning of a
   * change.
   */
  Level settled() {
    return streak.filter(Streak::mayBeChange).map(Streak::before).orElse(level);
  }

  /** The variation between results; empty if there are too few. */
  Optional<StartSpread> spread() {
    if (rules.given().isPresent()) {
      return rules.given();
    }
    Level settled = settled();
    Stream<StartSpread> own = latest(settled).spread().stream();
    // the first results of a new level were selected for being alike
    Optional<StartSpread> usual =
        Stream.concat(
                own,
                earlierSpread.stream().filter(any -> settled.results().size() < rules.window()))
            .max(Comparator.comparingDouble(MetricHistory::deviation));
    // a long streak shows its own variation, which corrects one that a change had widened
    Optional<StartSpread> ofStreak =
        streak
            .filter(Streak::mayBeChange)
            .map(open -> latest(level).since(open.first().startedAt()))
            .filter(since -> since.results().size() >= RESULTS_OF_SPREAD)
            .flatMap(Level::spread);
    return Stream.concat(usual.stream(), ofStreak.stream())
        .min(Comparator.comparingDouble(MetricHistory::deviation));
  }

  private Level latest(Level of) {
    return of.last(Math.max(rules.window(), RESULTS_OF_SPREAD));
  }

  private static double deviation(StartSpread spread) {
    return spread.deviation().orElse(0);
  }

  /** Compares scores with the baseline, which must not be empty. */
  Prediction predict(List<Double> scores) {
    Level baseline = level();
    return predict(baseline, scores, spread())
        .withIndependent(Math.max(1, INDEPENDENT_SHARE * baseline.results().size()));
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
            () ->
                new StartSpread.Unknown(
                    Math.min(
                        StartSpread.LEAST_RESULTS - 1,
                        Math.max(before.size(), level.results().size())))));
  }

  boolean isLarge(Prediction prediction) {
    return LargeChanges.isCertain(rules.metric(), prediction.estimate(), rules.tolerance());
  }

  boolean isWorse(Prediction prediction) {
    return worseBy(prediction.change()) > 0;
  }

  /** Whether this metric alone shows a regression or a clear improvement. */
  boolean departs(Prediction prediction) {
    return differs(prediction, isWorse(prediction) ? GateRules.ALPHA_OF_RESULTS : CLEAR_P);
  }

  private boolean differs(Prediction prediction, double alpha) {
    return Math.abs(prediction.change()) > limit()
        && (prediction.p() <= alpha || isLarge(prediction));
  }

  /** Whether an earlier result failed, and this one has not recovered. */
  boolean continuesLoss(Prediction prediction) {
    double size = worseBy(prediction.change());
    return size > limit()
        && loss.filter(open -> open.isLasting() || prediction.p() <= CONTINUED_P)
            .filter(open -> open.isContinuedBy(size))
            .isPresent();
  }

  /** The first result of the loss that has not ended, if any. */
  Optional<Observation> lossSince() {
    return loss.map(open -> open.results().get(0));
  }

  /** Whether this result comes next. It does not if it lacks the metric. */
  boolean isNext(String result) {
    return next < all.size() && all.get(next).result().equals(result);
  }

  /** Compares the next result with the baseline; empty if that has too few results. */
  Optional<Prediction> predictNext() {
    return canJudge() ? Optional.of(predict(all.get(next).scores())) : Optional.empty();
  }

  private boolean canJudge() {
    return !level.results().isEmpty() && spread().isPresent();
  }

  /** Moves past the next result. */
  void advance(Finding finding) {
    Observation result = all.get(next++);
    double size = level.results().isEmpty() ? 0 : worseBy(result.level() - level().mean());
    if (canJudge()) {
      if (differs(predict(result.scores()), GateRules.ALPHA_OF_RESULTS)) {
        unusual.add(result);
      }
      extendStreak(result, size);
    }
    if (accepted.contains(result.result()) && size > limit()) {
      List<Observation> worse =
          streak.map(open -> open.last(RESULTS_OF_SPREAD)).orElse(List.of(result));
      double usual = spread().map(MetricHistory::deviation).orElse(0.0);
      restart(new Level(NewLevels.accepted(worse, usual, rules.tolerance()), List.of()));
      return;
    }
    extendLoss(result, size, finding == Finding.REGRESSION);
    if (finding != Finding.USUAL || excluded.contains(result)) {
      level = level.withOutlier(result);
    } else {
      level = level.with(List.of(result));
      if (loss.isEmpty()) {
        level = level.with(level.outliers().stream().filter(this::wasChance).toList());
      }
    }
    level = level.firstAndLast(2 * rules.window(), Math.max(rules.window(), RESULTS_OF_SPREAD));
    if (earlierSpread.isPresent() && level.results().size() <= StartSpread.LEAST_RESULTS) {
      // the one accepted result may have been lucky, so a new level must first get others
      streak.ifPresent(open -> open.settle(level));
    }
    streak
        .filter(open -> !open.isWorse() && open.mayBeChange())
        .flatMap(better -> improved(better.last(RESULTS_OF_SPREAD), result))
        .ifPresent(this::restart);
  }

  /** A modest gain must last a month, because a lucky level would fail every normal result. */
  private Optional<Level> improved(List<Observation> better, Observation last) {
    double alpha = better.size() < RESULTS_OF_SPREAD ? CLEAR_P : GateRules.ALPHA_OF_RESULTS;
    return NewLevels.improved(better, level(), predict(last.scores()), rules.tolerance(), alpha);
  }

  private void extendStreak(Observation result, double size) {
    boolean worse = size > 0;
    Streak extended =
        streak.filter(open -> open.isWorse() == worse).orElseGet(() -> new Streak(level, worse));
    extended.add(result, Math.abs(size) > limit());
    streak = Optional.of(extended);
  }

  private void extendLoss(Observation result, double size, boolean failed) {
    if (failed) {
      loss.ifPresentOrElse(
          open -> open.add(result, size), () -> loss = Optional.of(new Loss(result, size)));
    } else {
      loss.ifPresent(Loss::addRecovered);
    }
    loss.filter(open -> open.hasEnded() && open.isLasting())
        .ifPresent(ended -> excluded.addAll(ended.results()));
    loss = loss.filter(open -> !open.hasEnded());
  }

  /**
   * Whether an outlier that did not last is within the usual variation after all. Leaving out every
   * false alarm would narrow the spread, and so cause the next one.
   */
  private boolean wasChance(Observation outlier) {
    return !excluded.contains(outlier) && !differs(predict(outlier.scores()), CLEAR_P);
  }

  private void restart(Level first) {
    earlierSpread = spread();
    level = first.last(rules.window());
    loss = Optional.empty();
    streak = Optional.empty();
    unusual.clear();
    // the far results may be the beginning of this level
    excluded.clear();
  }

  /** Orients a difference of logarithms, so that it is positive if the metric got worse. */
  private double worseBy(double change) {
    return rules.metric().better() == Metric.Better.LOWER ? change : -change;
  }

  private double limit() {
    return Math.log1p(rules.tolerance());
  }
}
