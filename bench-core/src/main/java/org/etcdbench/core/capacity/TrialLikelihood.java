package org.etcdbench.core.capacity;

import static org.etcdbench.core.capacity.LimitModel.OVERLOAD_EXCESS;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How well each capacity explains one trial, under each {@link LimitModel}.
 *
 * <p>Late requests are weak evidence, because a short trial has few episodes. Whether the cluster
 * kept up is strong evidence in both directions, because a queue overflows at one rate.
 *
 * <p>Each trial's capacity differs from the cluster's by a random factor, and a few trials are
 * disturbed so much that they overload at any rate. So no single trial decides a search.
 */
final class TrialLikelihood {
  /** Spacing of the grid in log rate: 1%. */
  static final double GRID_STEP = 0.01;

  /** A trial does not distinguish between capacities that are further from its rate. */
  private static final int MAX_STEPS = 150;

  /** Distributions of a trial's random factor, with these standard deviations in grid steps. */
  private static final List<double[]> SCATTERS =
      IntStream.of(0, 6, 10, 15).mapToObj(TrialLikelihood::normalWeights).toList();

  /** The reach of the widest of these, in grid steps. */
  private static final int MARGIN = SCATTERS.get(SCATTERS.size() - 1).length / 2;

  /** The likelihood that a trial keeps up with a rate at which the model overloads. */
  private static final double LUCKY = 0.01;

  /** At this excess, half of the requests miss a p99 target, and the trial would be stopped. */
  private static final double MAX_EXPECTED_EXCESS = 100;

  /** The likelihood of an overload that a pause of the machine causes, at any rate. */
  private static final double DISTURBED = 0.003;

  /** The likelihood that a cold generator or cold members make the first trial miss. */
  private static final double COLD = 0.1;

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

    private Curve(double logPrior) {
      this.logPrior = logPrior;
    }

    /** The logarithm of the model's weight before any trial. */
    double logPrior() {
      return logPrior;
    }

    /** Returns the log likelihood of a capacity this many grid steps above the trial's rate. */
    double at(int steps) {
      return logs[clamped(steps) + MAX_STEPS];
    }
  }

  TrialLikelihood(Trial trial, List<Criterion> criteria, boolean first) {
    int worst = trial.worst(criteria);
    Lateness seen = trial.lateness().get(worst);
    this.trial = trial;
    this.seconds = seen.seconds();
    this.excess =
        trial.overloaded()
            ? OVERLOAD_EXCESS
            : Math.min(OVERLOAD_EXCESS, seen.excess(criteria.get(worst)));
    this.episodes = seen.effectiveEpisodes();
    double disturbed = trial.overloaded() ? DISTURBED : 0;
    this.atAnyRate = first && excess > 1 ? COLD : disturbed;
    LimitModel.all().forEach(this::addCurves);
  }

  Trial trial() {
    return trial;
  }

  /** Returns one curve per model, in the same order for all trials. */
  List<Curve> curves() {
    return curves;
  }

  private void addCurves(LimitModel model) {
    double[] relative = new double[2 * (MAX_STEPS + MARGIN) + 1];
    Arrays.setAll(
        relative,
        i -> relativeToPeak(model, clamped(MAX_STEPS + MARGIN - i) * GRID_STEP) + atAnyRate);
    double logPeak = logPeak(model.episodesPerSec());
    for (double[] weights : SCATTERS) {
      Curve curve = new Curve(model.logPrior());
      Arrays.setAll(curve.logs, i -> logPeak + Math.log(scattered(relative, MARGIN + i, weights)));
      curves.add(curve);
    }
  }

  /** The likelihood peaks where the expected excess equals the observed one. */
  private double logPeak(double episodesPerSec) {
    // a censored trial fits every λ equally
    return excess >= OVERLOAD_EXCESS
        ? 0
        : 2 * (episodes * Math.log(episodesPerSec) - episodesPerSec * seconds * Math.sqrt(excess));
  }

  private double relativeToPeak(LimitModel model, double logLoad) {
    double overloadChance = model.overloadChance(logLoad);
    if (trial.overloaded()) {
      return overloadChance;
    }
    // with this many late requests, a trial may have been on either side of the overload
    boolean censored = excess >= OVERLOAD_EXCESS;
    double cap = censored ? OVERLOAD_EXCESS : MAX_EXPECTED_EXCESS;
    double root = Math.sqrt(Math.min(cap, model.expectedExcess(logLoad)));
    double deviance = seconds * (root + excess / root - 2 * Math.sqrt(excess));
    double keptUp = censored ? 1 : 1 - overloadChance + LUCKY;
    return keptUp * Math.exp(-model.episodesPerSec() * deviance);
  }

  /** Returns the weights of the steps within three standard deviations, which sum to 1. */
  private static double[] normalWeights(int deviationSteps) {
    double[] densities =
        IntStream.rangeClosed(-3 * deviationSteps, 3 * deviationSteps)
            .mapToDouble(step -> step == 0 ? 0 : (double) step / deviationSteps)
            .map(z -> Math.exp(-z * z / 2))
            .toArray();
    double sum = Arrays.stream(densities).sum();
    return Arrays.stream(densities).map(density -> density / sum).toArray();
  }

  private static double scattered(double[] likelihood, int index, double[] weights) {
    int first = index - weights.length / 2;
    double sum = 0;
    for (int i = 0; i < weights.length; i++) {
      sum += weights[i] * likelihood[first + i];
    }
    return sum;
  }

  private static int clamped(int steps) {
    return Math.max(-MAX_STEPS, Math.min(MAX_STEPS, steps));
  }
}
