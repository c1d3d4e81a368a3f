package org.etcdbench.report.gate;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RatioEstimate;

/**
 * Keeps a doubling from passing where few samples and many metrics make the joint test weak. Tail
 * latencies are excluded, because they do double by chance.
 */
final class LargeChanges {
  static final double FACTOR = 2;

  /** The reason for a regression that only this rule finds. */
  static final String WORSE = "at least twice as bad";

  private LargeChanges() {}

  /** Whether the whole interval lies beyond both the factor and the tolerance, on either side. */
  static boolean isCertain(Metric metric, RatioEstimate estimate, double tolerance) {
    double limit = limit(tolerance);
    return !isTail(metric)
        && estimate
            .interval95()
            .filter(of -> of.low() > limit || of.high() < 1 / limit)
            .isPresent();
  }

  static boolean isCertainlyWorse(Candidate candidate) {
    return candidate.degradation() > 1
        && isCertain(candidate.difference().metric(), candidate.estimate(), candidate.tolerance());
  }

  /** Advice if an inconclusive figure is estimated beyond the factor; otherwise empty. */
  static Optional<String> unconfirmed(List<GatedFigure> figures) {
    return figures.stream()
        .filter(figure -> figure.verdict() == GateVerdict.INCONCLUSIVE)
        .map(GatedFigure::candidate)
        .filter(one -> !isTail(one.difference().metric()))
        .filter(one -> one.degradation() > limit(one.tolerance()))
        .max(Comparator.comparingDouble(Candidate::degradation))
        .map(
            worst ->
                "the "
                    + worst.difference().metric().title()
                    + " of "
                    + worst.row().label()
                    + " is "
                    + Units.fixed(worst.degradation(), 1)
                    + " times worse, but the measurements vary too much to confirm it. Measure again on a quieter machine");
  }

  private static double limit(double tolerance) {
    return Math.max(FACTOR, 1 + tolerance);
  }

  private static boolean isTail(Metric metric) {
    return metric.aggregation() == Metric.Aggregation.MAX
        || metric.leastOk() > Metrics.LATENCY_P50.leastOk();
  }
}
