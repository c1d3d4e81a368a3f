package org.etcdbench.core.capacity;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import org.etcdbench.core.result.CapacityEstimate;

/**
 * The probability distribution of the capacity, given all trials. This is the Bayesian threshold
 * estimation of QUEST+ (Watson 2017), on a grid.
 *
 * <p>A trial's <i>excess</i> is its odds of a late request divided by the odds that the target
 * allows. At rate r and capacity C, the expected excess is m = f + (1 − f)(r / C)^b. The floor f
 * stands for stalls that occur at any rate, and the slope b for how sharp the limit is.
 *
 * <p>Requests are late in episodes, so their number says little. Episodes are modelled as a Poisson
 * process of λ√m per second with exponential sizes, a Tweedie distribution of power 1.5. λ has a
 * gamma prior and is integrated out, so trials that contradict each other widen the distribution.
 */
final class LimitFit {
  /** From a share that grows slowly with the rate to a queue that overflows within 2%. */
  private static final double[] SLOPES = {2, 4, 8, 16, 32, 64, 128};

  private static final double[] FLOORS = {0.003, 0.03, 0.15, 0.5};

  /** Beyond this excess a trial only shows that the rate is too high, not by how much. */
  private static final double MAX_EXCESS = 10;

  /**
   * The prior of λ counts as four episodes, at one in 5 s. In simulation, a weaker prior leaves
   * long tails, and a stronger one makes the interval miss too often.
   */
  private static final double PRIOR_SHAPE = 8;

  private static final double PRIOR_SECONDS = 40;

  /** An overload ends a trial early because the outcome is certain, so it counts as this long. */
  private static final double OVERLOAD_SECONDS = 20;

  /** Spacing of the grid in log rate: 0.5%. */
  private static final double GRID_STEP = 0.005;

  /** The grid extends this factor beyond the rates that were tried. */
  private static final double GRID_MARGIN = 2;

  /** Each tail outside the 90% interval. */
  private static final double TAIL = 0.05;

  private final double lowestLogRate;
  private final double[] cumulative;

  private record Observation(double logRate, double seconds, double excess, double episodes) {
    static Observation of(Trial trial, List<Criterion> criteria) {
      double logRate = Math.log(trial.perSec());
      int worst = trial.worst(criteria);
      Lateness seen = trial.lateness().get(worst);
      if (trial.overloaded()) {
        return new Observation(logRate, OVERLOAD_SECONDS, MAX_EXCESS, 0);
      }
      double excess = seen.excess(criteria.get(worst));
      return excess >= MAX_EXCESS
          ? new Observation(logRate, seen.seconds(), MAX_EXCESS, 0)
          : new Observation(logRate, seen.seconds(), excess, seen.effectiveEpisodes());
    }

    /** Its term in the exponent of the likelihood, per unit of λ. */
    double cost(double expectedExcess) {
      double root = Math.sqrt(Math.min(MAX_EXCESS, expectedExcess));
      double cost = seconds * (root + excess / root);
      // a censored trial fits every expectation at the cap perfectly
      return excess >= MAX_EXCESS ? cost - 2 * seconds * Math.sqrt(MAX_EXCESS) : cost;
    }
  }

  /**
   * Fits the trials.
   *
   * @param trials at least one
   */
  LimitFit(List<Trial> trials, List<Criterion> criteria) {
    List<Observation> seen = trials.stream().map(trial -> Observation.of(trial, criteria)).toList();
    DoubleSummaryStatistics rates =
        seen.stream().mapToDouble(Observation::logRate).summaryStatistics();
    double margin = Math.log(GRID_MARGIN);
    lowestLogRate = rates.getMin() - margin;
    double[] logs =
        new double[(int) Math.ceil((rates.getMax() + margin - lowestLogRate) / GRID_STEP) + 1];
    Arrays.setAll(logs, i -> logLikelihood(seen, lowestLogRate + i * GRID_STEP));
    double greatest = Arrays.stream(logs).max().orElseThrow();
    cumulative = new double[logs.length];
    double sum = 0;
    for (int i = 0; i < logs.length; i++) {
      sum += Math.exp(logs[i] - greatest);
      cumulative[i] = sum;
    }
  }

  /** Summed over slopes and floors, which are equally likely beforehand. */
  private static double logLikelihood(List<Observation> seen, double logCapacity) {
    double shape = PRIOR_SHAPE + 2 * seen.stream().mapToDouble(Observation::episodes).sum();
    double[] costs = new double[SLOPES.length * FLOORS.length];
    Arrays.fill(costs, PRIOR_SECONDS);
    for (Observation one : seen) {
      for (int s = 0; s < SLOPES.length; s++) {
        double growth = Math.exp(SLOPES[s] * (one.logRate() - logCapacity));
        for (int f = 0; f < FLOORS.length; f++) {
          costs[s * FLOORS.length + f] += one.cost(FLOORS[f] + (1 - FLOORS[f]) * growth);
        }
      }
    }
    double least = Arrays.stream(costs).min().orElseThrow();
    return Math.log(Arrays.stream(costs).map(cost -> Math.pow(least / cost, shape)).sum())
        - shape * Math.log(least);
  }

  /** The rate, in requests per second, that the capacity is below with this probability. */
  double quantile(double probability) {
    int found = Arrays.binarySearch(cumulative, probability * cumulative[cumulative.length - 1]);
    int index = found >= 0 ? found : -found - 1;
    return CapacityEstimate.round(Math.exp(lowestLogRate + index * GRID_STEP));
  }

  CapacityEstimate estimate() {
    return new CapacityEstimate(quantile(0.5), quantile(TAIL), quantile(1 - TAIL));
  }
}
