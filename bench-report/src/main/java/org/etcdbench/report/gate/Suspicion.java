package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.math3.distribution.TDistribution;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.stats.Sample;
import org.etcdbench.report.stats.StartSpread;

/**
 * Why an inconclusive result deserves a look, although it does not fail against earlier results.
 * The two rules together mark fewer than 1 in 10 unchanged results; {@code SuspicionRatesTest}
 * measures that.
 *
 * @param factor by how much the result is worse: 1.35 means 35% more time
 * @param figure the metric that stands out; empty if the tests are slower on average
 */
record Suspicion(double factor, Optional<GatedFigure> figure) {
  /** The one-sided significance level for the mean slowdown of all tests. */
  private static final double ALPHA_OF_MEAN = 0.06;

  /** The two-sided, family-wise significance level for a single metric. */
  private static final double ALPHA_OF_ONE = 0.04;

  /** The metrics that a general slowdown changes. Tail latencies would only add noise. */
  private static final List<Metric> SPEEDS =
      List.of(Metrics.QPS, Metrics.LATENCY_MEAN, Metrics.LATENCY_P50, Metrics.CPU);

  /** Empty for a pass, a regression, a normal result, and results that were measured together. */
  static Optional<Suspicion> of(GateReport report) {
    if (report.verdict() != GateVerdict.INCONCLUSIVE) {
      return Optional.empty();
    }
    List<GatedFigure> figures =
        report.figures().stream()
            .filter(GatedFigure::showsSlowdown)
            .filter(
                figure -> figure.candidate().estimate().design() == RatioEstimate.Design.RESULTS)
            .filter(figure -> figure.candidate().estimate().interval95().isPresent())
            .toList();
    boolean undecided =
        figures.stream().anyMatch(figure -> figure.verdict() == GateVerdict.INCONCLUSIVE);
    return undecided ? ofMean(figures).or(() -> ofOne(figures)) : Optional.empty();
  }

  private static Optional<Suspicion> ofOne(List<GatedFigure> figures) {
    return figures.stream()
        .filter(figure -> figure.adjustedP() <= ALPHA_OF_ONE)
        .filter(figure -> factor(figure.candidate()) > 1 + figure.candidate().tolerance())
        .min(Comparator.comparingDouble(GatedFigure::adjustedP))
        .map(figure -> new Suspicion(factor(figure.candidate()), Optional.of(figure)));
  }

  /**
   * Compares the mean slowdown of all tests with that of each earlier result. This is one test, so
   * it needs no correction for the number of metrics.
   */
  private static Optional<Suspicion> ofMean(List<GatedFigure> figures) {
    List<Candidate> speeds =
        figures.stream()
            .map(GatedFigure::candidate)
            .filter(candidate -> SPEEDS.contains(candidate.difference().metric()))
            .toList();
    double[] earlier = earlierSlowdowns(speeds);
    if (earlier.length < StartSpread.LEAST_RESULTS) {
      return Optional.empty();
    }
    double now = speeds.stream().mapToDouble(one -> Math.log(factor(one))).average().orElseThrow();
    double tolerance = speeds.stream().mapToDouble(Candidate::tolerance).average().orElseThrow();
    double independent =
        MetricHistory.INDEPENDENT_SHARE
            * speeds.stream().mapToInt(Candidate::baseRuns).average().orElseThrow();
    double error = Sample.of(earlier).standardDeviation() * Math.sqrt(1 + 1 / independent);
    double errors =
        new TDistribution(null, earlier.length - 1).inverseCumulativeProbability(1 - ALPHA_OF_MEAN);
    return now > Math.max(Math.log1p(tolerance), errors * error)
        ? Optional.of(new Suspicion(Math.exp(now), Optional.empty()))
        : Optional.empty();
  }

  /**
   * The logarithm of the mean slowdown of each earlier result. Each metric has its own baseline, so
   * only the results that most of them share count.
   */
  private static double[] earlierSlowdowns(List<Candidate> speeds) {
    Map<Object, List<Double>> byResult = new LinkedHashMap<>();
    for (Candidate candidate : speeds) {
      if (candidate.scores().runs() instanceof List<?> ids) {
        double[] logs = candidate.scores().base().stream().mapToDouble(Math::log).toArray();
        double mean = Sample.of(logs).mean();
        for (int i = 0; i < logs.length; i++) {
          byResult
              .computeIfAbsent(ids.get(i), id -> new ArrayList<>())
              .add(direction(candidate) * (logs[i] - mean));
        }
      }
    }
    return byResult.values().stream()
        .filter(slowdowns -> 2 * slowdowns.size() > speeds.size())
        .mapToDouble(
            slowdowns -> slowdowns.stream().mapToDouble(one -> one).average().orElseThrow())
        .toArray();
  }

  private static double factor(Candidate candidate) {
    return Math.pow(candidate.estimate().ratio(), direction(candidate));
  }

  private static int direction(Candidate candidate) {
    return candidate.difference().metric().better() == Metric.Better.HIGHER ? -1 : 1;
  }
}
