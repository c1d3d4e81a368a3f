package org.etcdbench.report.scaleout;

import java.util.List;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.member.Quorum;

/**
 * Predicts the p99 of a light load. A write takes its simulated wait, plus a log-normal remainder
 * for everything else, whose mean and spread are fitted to the measurement.
 */
final class TailModel {
  /** The model must reproduce the measured p99 this closely, and no interval is narrower. */
  static final double MODEL_ERROR = 0.3;

  private static final int WRITES = 20_000;
  private static final double QUANTILE = 0.99;

  /**
   * Standard deviations of the remainder's logarithm, the usual one first. Long waits hide the
   * remainder, so the first that fits is used instead of the best.
   */
  private static final List<Double> SPREADS =
      List.of(0.7, 0.8, 0.6, 0.9, 0.5, 1.0, 1.2, 1.4, 1.6, 1.8, 2.0);

  private static final double CLOSE_FIT = 0.07;

  /** A remainder below this share of the mean latency is too small to show its spread. */
  private static final double MIN_FITTED_SHARE = 0.15;

  private final WriteModel model;
  private final double measuredP99Ms;
  private final double remainderMs;
  private final double spread;
  private final double fittedP99Ms;

  TailModel(WriteModel model, double measuredP99Ms) {
    this.model = model;
    this.measuredP99Ms = measuredP99Ms;
    double[] waitsMs = waitsMs(UnaryOperator.identity());
    double restMs =
        Math.max(0, model.measuredMs() - DoubleStream.of(waitsMs).average().orElseThrow());
    this.remainderMs = restMs;
    this.spread =
        restMs < MIN_FITTED_SHARE * model.measuredMs()
            ? SPREADS.get(0)
            : fittedSpread(waitsMs, restMs, measuredP99Ms);
    this.fittedP99Ms = p99Ms(waitsMs, restMs, spread);
  }

  private static double fittedSpread(double[] waitsMs, double remainderMs, double measuredP99Ms) {
    double best = SPREADS.get(0);
    double bestMisfit = Double.POSITIVE_INFINITY;
    for (int i = 0; i < SPREADS.size() && bestMisfit > CLOSE_FIT; i++) {
      double misfit = Math.abs(p99Ms(waitsMs, remainderMs, SPREADS.get(i)) / measuredP99Ms - 1);
      if (misfit < bestMisfit) {
        best = SPREADS.get(i);
        bestMisfit = misfit;
      }
    }
    return best;
  }

  /** The p99 of an outcome; empty if the model does not reproduce the measured one. */
  OptionalDouble p99Ms(Outcome outcome) {
    if (Math.abs(fittedP99Ms / measuredP99Ms - 1) > MODEL_ERROR) {
      return OptionalDouble.empty();
    }
    double share = model.mean(run -> run.omittedShare(outcome.of(run.timings())));
    double keptMs =
        Math.max(0, remainderMs - model.mean(run -> run.endedInStepMs(outcome.of(run.timings()))));
    double afterMs =
        share * Math.max(0, keptMs + model.mean(run -> run.addedWorkMs(outcome.members())));
    // the work for further members is steadier than the rest of the remainder
    double varyingMs = Math.sqrt(share * keptMs * afterMs);
    double simulatedMs = p99Ms(waitsMs(outcome::of), varyingMs, spread) + afterMs - varyingMs;
    return OptionalDouble.of(simulatedMs * measuredP99Ms / fittedP99Ms);
  }

  private double[] waitsMs(UnaryOperator<Quorum> change) {
    return model.runs().stream()
        .flatMapToDouble(
            run ->
                DoubleStream.of(
                    new CommitSimulation(run.run(), change.apply(run.timings()))
                        .waitsMs(
                            WRITES / model.runs().size() + 1, run.row().clients().isPresent())))
        .toArray();
  }

  private static double p99Ms(double[] waitsMs, double remainderMs, double spread) {
    SplittableRandom random = new SplittableRandom(1);
    return DoubleStream.of(waitsMs)
        .map(
            ms -> ms + remainderMs * Math.exp(spread * random.nextGaussian() - spread * spread / 2))
        .sorted()
        .toArray()[(int) (QUANTILE * waitsMs.length)];
  }
}
