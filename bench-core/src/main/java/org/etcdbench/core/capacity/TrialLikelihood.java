package org.etcdbench.core.capacity;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * How well each capacity explains one trial, under each model of the cluster.
 *
 * <p>A trial's <i>excess</i> is its odds of a late request divided by the odds that the target
 * allows. At rate r and capacity C, the expected excess is m = f + (1 − f)(r / C)^b. The floor f
 * stands for stalls that occur at any rate, and the slope b for how sharp the limit is.
 *
 * <p>Requests are late in episodes, so their number says little. Episodes are modelled as a Poisson
 * process of λ√m per second with exponential sizes, a Tweedie distribution of power 1.5.
 *
 * <p>Each trial's capacity differs from C by a random factor, and a few trials are disturbed so
 * much that they overload at any rate. So no single trial decides a search.
 */
final class TrialLikelihood {
  /** Spacing of the grid in log rate: 1%. */
  static final double GRID_STEP = 0.01;

  /** A trial does not distinguish between capacities that are further from its rate. */
  private static final int MAX_STEPS = 150;

  /** From a share that grows slowly with the rate to a queue that overflows within 2%. */
  private static final double[] SLOPES = {2, 4, 8, 16, 32, 64, 128};

  private static final double[] FLOORS = {0.003, 0.03, 0.15, 0.5};

  /** Beyond this excess a trial only shows that the rate is too high, not by how much. */
  private static final double MAX_EXCESS = 10;

  /** Values of λ: at the limit, from one episode in 30 s to one in 2.5 s. */
  private static final double[] EPISODES_PER_SEC = {0.035, 0.08, 0.18, 0.4};

  /**
   * The gamma prior of λ counts as two episodes, at one in 5 s. In simulation, a weaker prior
   * leaves long tails, and a stronger one makes the interval miss too often.
   */
  private static final double PRIOR_SHAPE = 4;

  private static final double PRIOR_SECONDS = 20;

  /** Standard deviations of a trial's random factor, in grid steps. */
  private static final int[] SCATTER_STEPS = {0, 5, 12};

  /** A normal distribution at -2 to 2 standard deviations. */
  private static final double[] SCATTER_WEIGHTS = {0.06, 0.24, 0.4, 0.24, 0.06};

  /** The likelihood of an overload that a pause of the machine causes, at any rate. */
  private static final double DISTURBED = 0.003;

  /** The likelihood that a cold generator or cold members make the first trial miss. */
  private static final double COLD = 0.1;

  /** An overload ends a trial early because the outcome is certain, so it counts as this long. */
  private static final double OVERLOAD_SECONDS = 20;

  private final Trial trial;
  private final double seconds;
  private final double excess;
  private final double episodes;
  private final double atAnyRate;
  private final List<Curve> curves = new ArrayList<>();

  /** The logarithm of the likelihood under one model, by capacity. */
  static final class Curve {
    private final double[] logs = new double[2 * MAX_STEPS + 1];

    private final double logPrior;

    private Curve(double episodesPerSec) {
      logPrior = PRIOR_SHAPE * Math.log(episodesPerSec) - PRIOR_SECONDS * episodesPerSec;
    }

    /** The logarithm of the model's weight before any trial. */
    double logPrior() {
      return logPrior;
    }

    /** Returns the log likelihood of a capacity this many grid steps above the trial's rate. */
    double at(int steps) {
      return clamped(logs, steps + MAX_STEPS);
    }
  }

  TrialLikelihood(Trial trial, List<Criterion> criteria, boolean first) {
    int worst = trial.worst(criteria);
    Lateness seen = trial.lateness().get(worst);
    this.trial = trial;
    this.seconds = trial.overloaded() ? OVERLOAD_SECONDS : seen.seconds();
    this.excess =
        trial.overloaded() ? MAX_EXCESS : Math.min(MAX_EXCESS, seen.excess(criteria.get(worst)));
    this.episodes = seen.effectiveEpisodes();
    double disturbed = trial.overloaded() ? DISTURBED : 0;
    this.atAnyRate = first && excess > 1 ? COLD : disturbed;
    for (double slope : SLOPES) {
      for (double floor : FLOORS) {
        for (double episodesPerSec : EPISODES_PER_SEC) {
          addCurves(slope, floor, episodesPerSec);
        }
      }
    }
  }

  Trial trial() {
    return trial;
  }

  /** Returns one curve per model, in the same order for all trials. */
  List<Curve> curves() {
    return curves;
  }

  private void addCurves(double slope, double floor, double episodesPerSec) {
    double[] relative = new double[2 * MAX_STEPS + 1];
    for (int i = 0; i < relative.length; i++) {
      double growth = Math.exp(slope * (MAX_STEPS - i) * GRID_STEP);
      relative[i] = relativeToPeak(floor + (1 - floor) * growth, episodesPerSec);
    }
    double logPeak = logPeak(episodesPerSec);
    for (int steps : SCATTER_STEPS) {
      Curve curve = new Curve(episodesPerSec);
      Arrays.setAll(curve.logs, i -> logPeak + Math.log(scattered(relative, i, steps)));
      curves.add(curve);
    }
  }

  /** The likelihood peaks where the expected excess equals the observed one. */
  private double logPeak(double episodesPerSec) {
    // a censored trial fits every λ equally
    return excess >= MAX_EXCESS
        ? 0
        : 2 * (episodes * Math.log(episodesPerSec) - episodesPerSec * seconds * Math.sqrt(excess));
  }

  private double relativeToPeak(double expectedExcess, double episodesPerSec) {
    double root = Math.sqrt(Math.min(MAX_EXCESS, expectedExcess));
    double deviance = seconds * (root + excess / root - 2 * Math.sqrt(excess));
    return Math.exp(-episodesPerSec * deviance) + atAnyRate;
  }

  private static double scattered(double[] likelihood, int index, int steps) {
    double sum = 0;
    for (int i = 0; i < SCATTER_WEIGHTS.length; i++) {
      sum +=
          SCATTER_WEIGHTS[i]
              * clamped(likelihood, index + (i - SCATTER_WEIGHTS.length / 2) * steps);
    }
    return sum;
  }

  private static double clamped(double[] values, int index) {
    return values[Math.max(0, Math.min(values.length - 1, index))];
  }
}
