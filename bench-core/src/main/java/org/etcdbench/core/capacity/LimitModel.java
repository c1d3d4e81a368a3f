package org.etcdbench.core.capacity;

import java.util.ArrayList;
import java.util.List;

/**
 * One way in which a cluster's late requests can grow with the rate. {@link LimitFit} weighs all of
 * them. The constants are calibrated with {@code SearchAccuracyTest}.
 *
 * <p>A trial's <i>excess</i> is its odds of a late request divided by the odds that the target
 * allows. At rate r and capacity C, the expected excess is m = f + (1 − f)(r / C)^b. The cluster
 * falls behind where (r / C)^b reaches {@link #OVERLOAD_EXCESS}.
 *
 * <p>Requests are late in episodes, so their number says little. Episodes are modelled as a Poisson
 * process of λ√m per second with exponential sizes, a Tweedie distribution of power 1.5.
 *
 * @param slope b, for how sharp the limit is
 * @param floor f, for stalls that occur at any rate
 * @param episodesPerSec λ
 */
record LimitModel(double slope, double floor, double episodesPerSec) {
  /** Beyond this excess a trial only shows that the rate is too high, not by how much. */
  static final double OVERLOAD_EXCESS = 10;

  /** From a share that grows slowly with the rate to a queue that overflows within 2%. */
  private static final double[] SLOPES = {2, 4, 8, 16, 32, 64, 128};

  private static final double NO_STALLS = 0.0001;
  private static final double MATERIAL_STALLS = 0.15;
  private static final double[] FLOORS = {NO_STALLS, 0.03, MATERIAL_STALLS, 0.5};

  /**
   * The backlog of a stall drains more slowly as the rate rises, so a high floor rules out a sharp
   * limit.
   */
  private static final double MAX_SLOPE_TIMES_FLOOR = 5;

  /** At the limit, from one episode in 30 s to one in 2.5 s. */
  private static final double[] EPISODES_PER_SEC = {0.035, 0.08, 0.18, 0.4};

  /**
   * The shape of the gamma prior of λ, which counts as two episodes. A weaker prior leaves long
   * tails, and a stronger one makes the interval miss too often.
   */
  private static final double PRIOR_SHAPE = 4;

  /** The prior's mean time between the episodes of a queue, and between the rarer stalls. */
  private static final double SECONDS_BETWEEN_QUEUES = 5;

  private static final double SECONDS_BETWEEN_STALLS = 17.5;

  /**
   * A search without any late request thus finds a sharp limit. One stall below the limit is enough
   * to outweigh this.
   */
  private static final double WEIGHT_WITHOUT_STALLS = 6;

  /** Random arrivals blur the rate at which a short trial falls behind, in log rate. */
  private static final double OVERLOAD_BLUR = 0.01;

  /** Returns the models, always in the same order. */
  static List<LimitModel> all() {
    List<LimitModel> models = new ArrayList<>();
    for (double slope : SLOPES) {
      for (double floor : FLOORS) {
        for (double episodesPerSec : EPISODES_PER_SEC) {
          models.add(new LimitModel(slope, floor, episodesPerSec));
        }
      }
    }
    models.removeIf(model -> model.slope * model.floor > MAX_SLOPE_TIMES_FLOOR);
    return models;
  }

  /** The logarithm of the model's weight before any trial. */
  double logPrior() {
    double secondsBetween =
        floor < MATERIAL_STALLS ? SECONDS_BETWEEN_QUEUES : SECONDS_BETWEEN_STALLS;
    double relative = episodesPerSec * secondsBetween;
    return PRIOR_SHAPE * (Math.log(relative) - relative)
        + (floor == NO_STALLS ? Math.log(WEIGHT_WITHOUT_STALLS) : 0);
  }

  /** The expected excess at a rate, which is given as ln(r / C). */
  double expectedExcess(double logLoad) {
    return floor + (1 - floor) * Math.exp(slope * logLoad);
  }

  /** The probability of an overload at a rate, which is given as ln(r / C). */
  double overloadChance(double logLoad) {
    return 1 / (1 + Math.exp((Math.log(OVERLOAD_EXCESS) / slope - logLoad) / OVERLOAD_BLUR));
  }
}
