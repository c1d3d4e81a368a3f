package org.etcdbench.api;

import java.util.Arrays;
import java.util.Optional;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.RatioEstimate;

/**
 * Bounds a ratio that cannot be estimated, because a side had too few requests for a percentile or
 * was too slow for its load or its iterations. Slow code causes both, and must not abort its own
 * assertion.
 */
record RatioBounds(Metric metric, Row row, Row base) {

  /** The ratio, with 0 or infinity for a missing bound; empty if both are missing. */
  Optional<Ratio> ratio(String what) {
    Optional<Double> low = interval(atMost(base), atLeast(row)).map(Interval::low);
    Optional<Double> high = interval(atLeast(base), atMost(row)).map(Interval::high);
    if (low.isEmpty() && high.isEmpty()) {
      return Optional.empty();
    }
    double from = low.orElse(0.0);
    double to = high.orElse(Double.POSITIVE_INFINITY);
    double quotient =
        metric.of(Measured.of(row.details())) / metric.of(Measured.of(base.details()));
    return Optional.of(new Ratio(what, Math.max(from, Math.min(to, quotient)), from, to));
  }

  private Optional<double[]> atLeast(Row side) {
    return scores(metric.lowerBound(), side.boundingFor(metric))
        .filter(any -> !side.tooSlow() || metric.better() == Metric.Better.LOWER);
  }

  private Optional<double[]> atMost(Row side) {
    ScenarioResult test = side.boundingFor(metric);
    if (!side.tooSlow()) {
      return scores(metric.upperBound(), test);
    }
    return metric.equals(Metrics.QPS) ? scores(maxThroughput(test), test) : Optional.empty();
  }

  /** An invalid iteration may undercount slow calls, but its clients cannot exceed Little's law. */
  private static Metric maxThroughput(ScenarioResult test) {
    int clients = test.clients().orElse(0);
    return new Metric(
        Metrics.QPS.name(),
        Metrics.QPS.unit(),
        Metrics.QPS.better(),
        1,
        run -> Math.max(run.okPerSec(), clients * Units.NS_PER_S / run.response().meanNs()),
        Metrics.QPS.title(),
        Metrics.QPS.aggregation(),
        null);
  }

  /** A run that is too small for a bound of its own takes that of all runs together. */
  private static Optional<double[]> scores(Metric bound, ScenarioResult test) {
    double ofAll = bound.ifSupported(Measured.of(test));
    double[] scores =
        bound.supportedOverRuns(test).stream()
            .mapToDouble(score -> Double.isNaN(score) ? ofAll : score)
            .toArray();
    return scores.length > 0 && Arrays.stream(scores).allMatch(score -> score > 0)
        ? Optional.of(scores)
        : Optional.empty();
  }

  private static Optional<Interval> interval(Optional<double[]> base, Optional<double[]> other) {
    if (base.isEmpty() || other.isEmpty()) {
      return Optional.empty();
    }
    double ratio = Math.exp(meanLog(other.get()) - meanLog(base.get()));
    return RatioEstimate.ofFigures(RatioEstimate.Design.UNPAIRED, ratio, base.get(), other.get())
        .interval95();
  }

  private static double meanLog(double[] scores) {
    return Arrays.stream(scores).map(Math::log).average().orElseThrow();
  }
}
