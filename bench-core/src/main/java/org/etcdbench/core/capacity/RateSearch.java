package org.etcdbench.core.capacity;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.result.TrialVerdict;

/**
 * Searches for the highest rate that meets the targets. It steps up or down until one trial has met
 * them and one has not. It then runs short trials around the current {@link LimitFit estimate},
 * which all trials refine. Finally it holds a rate below the estimate for longer, to catch what
 * happens only every few minutes.
 */
public final class RateSearch implements Search {
  /** The maximum factor over the highest rate so far, on a cluster with other clients. */
  private static final double CAUTIOUS_STEP = 1.5;

  /** From a rate near the limit, the steps are this factor, then its square, and so on. */
  private static final double FIRST_STEP = 1.3;

  private static final double MAX_STEP = 3;

  /** An overload shows that the limit is far below. */
  private static final double MIN_STEP_AFTER_OVERLOAD = 2;

  /** Real clusters rarely go from meeting the target to overload within this factor. */
  private static final double SUSPECT_FACTOR = 1.1;

  /** Trials alternate between these quantiles, so that there is evidence on both sides. */
  private static final double[] PROBED_QUANTILES = {0.35, 0.65};

  /** Trials that pass easily say little about the limit, so the next one is at this quantile. */
  private static final double EXPLORING_QUANTILE = 0.85;

  /** A trial passes easily if it uses less than this share of the allowed lateness. */
  private static final double EASY_EXCESS = 0.1;

  /** Fewer trials can give a narrow interval by chance. */
  private static final int MIN_TRIALS = 6;

  /** Short trials continue beyond this time only while the interval is too wide. */
  private static final Duration USUAL_SEARCH = Duration.ofSeconds(210);

  /** Leaves a margin to {@link CapacityEstimate#useful}, because confirmations can widen it. */
  private static final double USEFUL_SPREAD = 1.8;

  static final Duration SHORTEST = Duration.ofSeconds(10);

  /** Poisson arrivals may fall short of the expected number of requests. */
  private static final double REQUESTS_MARGIN = 1.25;

  private final Effort effort;
  private final Confirmations confirmations;
  private final double firstPerSec;
  private final double mostPerSec;
  private final double leastPerSec;
  private final boolean cautious;
  private final List<Criterion> criteria;
  private final List<Trial> trials = new ArrayList<>();
  private final List<TrialLikelihood> likelihoods = new ArrayList<>();
  private Optional<LimitFit> fit = Optional.empty();
  private Duration spent = Duration.ZERO;
  private boolean confirming;

  /** The trials since the search began to step, whose number sets the size of the next step. */
  private int steps;

  /** The lowest rate that could not be tested; see {@link #staysBelow}. */
  private double untestablePerSec = Double.POSITIVE_INFINITY;

  /**
   * A search that approaches the limit from below, for a cluster that has other clients.
   *
   * @param firstPerSec the rate to begin with
   * @param mostPerSec never tries more than this
   */
  public RateSearch(
      Effort effort, List<Criterion> criteria, double firstPerSec, double mostPerSec) {
    this(effort, criteria, firstPerSec, mostPerSec, true, confirmations(effort, criteria));
  }

  private RateSearch(
      Effort effort,
      List<Criterion> criteria,
      double firstPerSec,
      double mostPerSec,
      boolean cautious,
      Confirmations confirmations) {
    this.confirmations = confirmations;
    this.effort = effort;
    this.mostPerSec = mostPerSec;
    this.leastPerSec = leastPerSec(criteria, effort.longestTrial());
    this.firstPerSec =
        Math.min(mostPerSec, Math.max(leastPerSec, CapacityEstimate.round(firstPerSec)));
    this.criteria = List.copyOf(criteria);
    this.cautious = cautious;
  }

  /**
   * A search that starts at a guess of the limit, for a cluster that may be overloaded.
   *
   * @param mostPerSec never tries more than this
   */
  public static RateSearch near(
      Effort effort, List<Criterion> criteria, double guessPerSec, double mostPerSec) {
    return new RateSearch(
        effort, criteria, guessPerSec, mostPerSec, false, confirmations(effort, criteria));
  }

  private static Confirmations confirmations(Effort effort, List<Criterion> criteria) {
    return new Confirmations(List.copyOf(criteria), effort.confirmations(), effort.confirmation());
  }

  /** A new search like this one, whose confirmations last at most a minute each. */
  public RateSearch withoutLongTrials() {
    return new RateSearch(
        effort, criteria, firstPerSec, mostPerSec, cautious, confirmations.withoutLongTrials());
  }

  /** Below this rate a trial of this length has too few requests to show that a target is met. */
  public static double leastPerSec(List<Criterion> criteria, Duration trial) {
    return Math.ceil(leastRequests(criteria) * NS_PER_S / trial.toNanos());
  }

  private static long leastRequests(List<Criterion> criteria) {
    return criteria.stream().mapToLong(Criterion::leastRequests).max().orElse(1);
  }

  @Override
  public void ended(Trial trial, Duration took) {
    trials.add(trial);
    likelihoods.add(new TrialLikelihood(trial, criteria, likelihoods.isEmpty()));
    spent = spent.plus(took);
    if (confirming) {
      confirmations.add(trial);
    }
    // the fit keeps an overload that did not recur, because it shows how much the trials vary
    boolean contradicts =
        !trial.missed(criteria)
            && trials.removeIf(one -> one.overloaded() && one.perSec() == trial.perSec());
    steps = contradicts ? 1 : steps + 1;
    long missed = trials.stream().filter(one -> one.missed(criteria)).count();
    fit =
        missed > 0 && missed < trials.size()
            ? Optional.of(new LimitFit(likelihoods))
            : Optional.empty();
  }

  @Override
  public void skipped(Duration took) {
    spent = spent.plus(took);
  }

  @Override
  public boolean staysBelow(double perSec) {
    untestablePerSec = Math.min(untestablePerSec, perSec);
    return perSec > leastPerSec;
  }

  /** Returns the estimate, unless it lies beyond the rates that could be tested. */
  @Override
  public Optional<CapacityEstimate> estimate() {
    return fit.map(LimitFit::estimate)
        .map(confirmations::widen)
        .filter(estimate -> estimate.perSec() < untestablePerSec)
        .filter(estimate -> estimate.perSec() < mostPerSec || !passed(mostPerSec));
  }

  @Override
  public boolean settled() {
    return estimate().filter(it -> narrow(it.spread())).isPresent();
  }

  /** Whether an interval whose ends differ by this factor has the precision that was asked. */
  private boolean narrow(double spread) {
    return spread <= effort.width() * effort.width();
  }

  /**
   * The closest rates on either side of the estimate whose own trials passed and failed. A trial on
   * the wrong side was luck, and only widens the interval.
   */
  @Override
  public Bounds bounds() {
    TreeMap<Double, RateEvidence> rates = new TreeMap<>();
    trials.forEach(
        trial -> rates.merge(trial.perSec(), RateEvidence.of(trial), RateEvidence::plus));
    Optional<Double> limit = fit.map(it -> it.quantile(0.5));
    RateEvidence holds = null;
    RateEvidence fails = null;
    for (RateEvidence rate : rates.values()) {
      double perSec = rate.perSec();
      if (passed(perSec) && perSec <= limit.orElse(perSec)) {
        holds = rate;
      } else if (has(perSec, TrialVerdict.FAILS) && perSec > limit.orElse(0.0)) {
        fails = rate;
        break;
      }
    }
    return new Bounds(holds, fails);
  }

  private boolean passed(double perSec) {
    return has(perSec, TrialVerdict.HOLDS) && !has(perSec, TrialVerdict.FAILS);
  }

  private boolean has(double perSec, TrialVerdict verdict) {
    return trials.stream()
        .anyMatch(trial -> trial.perSec() == perSec && trial.outcome(criteria) == verdict);
  }

  @Override
  public Optional<Proposal> next() {
    if (untestablePerSec <= leastPerSec) {
      return Optional.empty();
    }
    if (trials.isEmpty()) {
      return firstPerSec < untestablePerSec
          ? shortTrial(firstPerSec, TrialReason.FIRST)
          : shortTrial(allowed(untestablePerSec / MAX_STEP), TrialReason.LOWER);
    }
    if (fit.isEmpty()) {
      return trials.get(0).missed(criteria) ? lower() : higher();
    }
    Optional<Trial> suspect = confirming ? Optional.empty() : suspectOverload();
    if (suspect.isPresent()) {
      return shortTrial(suspect.get().perSec(), TrialReason.FAILED_ONCE);
    }
    if (confirming || located()) {
      return confirm(allowed(confirmations.nextPerSec(toConfirm(fit.get().estimate()))));
    }
    double quantile =
        passesEasily()
            ? EXPLORING_QUANTILE
            : PROBED_QUANTILES[trials.size() % PROBED_QUANTILES.length];
    return shortTrial(allowed(fit.get().quantile(quantile)), TrialReason.BETWEEN);
  }

  /** Whether the last two trials passed easily. */
  private boolean passesEasily() {
    return trials.subList(trials.size() - 2, trials.size()).stream()
        .allMatch(trial -> !trial.overloaded() && trial.excess(criteria) < EASY_EXCESS);
  }

  /**
   * An overload that is the lowest miss, although a slightly lower rate passed. One long pause
   * looks the same, and the search would never go above it again. So it is repeated, and no longer
   * bounds the search if the rate then passes.
   */
  private Optional<Trial> suspectOverload() {
    return trials.stream()
        .filter(trial -> trial.missed(criteria))
        .min(Comparator.comparingDouble(Trial::perSec))
        .filter(lowest -> lowest.overloaded() && lowest.perSec() < untestablePerSec)
        .filter(
            lowest ->
                trials.stream().filter(trial -> trial.perSec() == lowest.perSec()).count() == 1)
        .filter(
            lowest ->
                bounds()
                    .lower()
                    .filter(holds -> holds.perSec() * SUSPECT_FACTOR >= lowest.perSec())
                    .isPresent());
  }

  private Optional<Proposal> higher() {
    double highest = rates().getMax();
    return highest >= ceilingPerSec()
        ? confirm(allowed(highest))
        : shortTrial(allowed(highest * (cautious ? CAUTIOUS_STEP : step())), TrialReason.HIGHER);
  }

  private Optional<Proposal> lower() {
    double lowest = rates().getMin();
    double step =
        trials.get(trials.size() - 1).overloaded()
            ? Math.max(MIN_STEP_AFTER_OVERLOAD, step())
            : step();
    return lowest <= leastPerSec
        ? Optional.empty()
        : shortTrial(allowed(lowest / (cautious ? MAX_STEP : step)), TrialReason.LOWER);
  }

  private double step() {
    return Math.min(MAX_STEP, Math.pow(FIRST_STEP, steps));
  }

  private DoubleSummaryStatistics rates() {
    return trials.stream().mapToDouble(Trial::perSec).summaryStatistics();
  }

  private double allowed(double perSec) {
    double bounded =
        cautious && !trials.isEmpty() ? Math.min(perSec, rates().getMax() * CAUTIOUS_STEP) : perSec;
    return Math.min(ceilingPerSec(), Math.max(leastPerSec, CapacityEstimate.round(bounded)));
  }

  /**
   * The highest rate to try next. It halves the gap to a rate that could not be tested, until the
   * gap is within the precision.
   */
  private double ceilingPerSec() {
    if (untestablePerSec > mostPerSec) {
      return mostPerSec;
    }
    double testedPerSec =
        trials.stream()
            .mapToDouble(Trial::perSec)
            .filter(perSec -> perSec < untestablePerSec)
            .max()
            .orElse(Math.max(leastPerSec, CapacityEstimate.round(untestablePerSec / FIRST_STEP)));
    double middlePerSec = CapacityEstimate.round(Math.sqrt(testedPerSec * untestablePerSec));
    return narrow(untestablePerSec / testedPerSec) || middlePerSec >= untestablePerSec
        ? testedPerSec
        : middlePerSec;
  }

  /**
   * Whether to start the confirmation: the interval is narrow, or it is useful and the usual time
   * for short trials is over, or only the time for confirmation is left.
   */
  private boolean located() {
    double spread = estimate().map(CapacityEstimate::spread).orElse(1.0);
    return (narrow(spread) && trials.size() >= MIN_TRIALS)
        || (spread <= USEFUL_SPREAD && spent.compareTo(USUAL_SEARCH) >= 0)
        || left().compareTo(confirmations.total().plus(SHORTEST.dividedBy(2))) < 0;
  }

  /**
   * The lower end of the interval. A quick search has so few trials that its confirmation must also
   * narrow the interval, so it goes halfway to the estimate.
   */
  private double toConfirm(CapacityEstimate estimate) {
    return effort == Effort.QUICK
        ? Math.sqrt(estimate.lowPerSec() * estimate.perSec())
        : estimate.lowPerSec();
  }

  private Duration left() {
    return effort.budget().minus(spent);
  }

  private Optional<Proposal> confirm(double perSec) {
    confirming = true;
    return trial(perSec, confirmations.nextLength(perSec), TrialReason.CONFIRM);
  }

  private Optional<Proposal> shortTrial(double perSec, TrialReason reason) {
    long seconds = (long) Math.ceil(leastRequests(criteria) * REQUESTS_MARGIN / perSec);
    return trial(perSec, Duration.ofSeconds(Math.max(seconds, SHORTEST.toSeconds())), reason);
  }

  private Optional<Proposal> trial(double perSec, Duration length, TrialReason reason) {
    Duration whole = Duration.ofSeconds(Math.min(length.toSeconds(), left().toSeconds()));
    return whole.compareTo(SHORTEST) < 0
        ? Optional.empty()
        : Optional.of(new Proposal(perSec, whole, whole, reason));
  }
}
