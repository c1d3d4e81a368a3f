package org.etcdbench.report.scaleout;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.report.scaleout.Forecast.Range;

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
        hides(model.measuredMs()) ? SPREADS.get(0) : fittedSpread(waitsMs, restMs, measuredP99Ms);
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

  /**
   * The p99 of an outcome; empty if the model does not reproduce the measured one, or if a busy
   * machine leaves open whether it would change.
   *
   * @param meanMs the outcome's predicted mean
   */
  Optional<Range> p99Ms(Outcome outcome, Range meanMs, Doubt doubt) {
    if (Math.abs(fittedP99Ms / measuredP99Ms - 1) > MODEL_ERROR) {
      return Optional.empty();
    }
    double[] waitsMs = waitsMs(outcome::of);
    double savedMs =
        model.mean(run -> run.residual().ms() - run.remainingMs(outcome.of(run.timings())));
    double keptMs = Math.max(0, remainderMs - savedMs);
    double afterMs = Math.max(0, keptMs + model.mean(run -> run.addedWorkMs(outcome.members())));
    // the work for further members is steadier than the rest of the remainder
    double varyingMs = Math.sqrt(keptMs * afterMs);
    double simulatedMs = p99Ms(waitsMs, varyingMs, spread) + afterMs - varyingMs;
    double ms = Math.max(meanMs.value(), simulatedMs * measuredP99Ms / fittedP99Ms);
    double factor = Math.max(1 + MODEL_ERROR, meanMs.high() / meanMs.value());
    return Optional.of(
            new Range(
                ms,
                doubt.wasBusy() ? meanMs.low() : Math.max(meanMs.low(), ms / factor),
                Math.max(ms * factor, uncoveredP99Ms(waitsMs, meanMs.value()).orElse(0))))
        .filter(range -> !doubt.wasBusy() || !range.contains(measuredP99Ms));
  }

  /**
   * The highest p99 that the remainder can cause, if the measured waits hid its spread and the
   * shorter ones of an outcome would not.
   */
  private OptionalDouble uncoveredP99Ms(double[] waitsMs, double meanMs) {
    return hides(model.measuredMs()) && !hides(meanMs)
        ? OptionalDouble.of(
            Math.min(measuredP99Ms, p99Ms(waitsMs, remainderMs, Collections.max(SPREADS))))
        : OptionalDouble.empty();
  }

  private boolean hides(double meanMs) {
    return remainderMs < MIN_FITTED_SHARE * meanMs;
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
