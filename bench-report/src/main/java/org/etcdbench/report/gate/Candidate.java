package org.etcdbench.report.gate;

import java.util.Objects;
import java.util.Optional;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.RankLimit;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.stats.RunScores;

/**
 * One metric of one test, compared with the baseline but not yet judged.
 *
 * @param scores the per-run scores behind the estimate; one per side for single runs
 * @param cv the coefficient of variation between runs, pooled over both sides; NaN for single runs
 * @param tolerance the allowed degradation: 0.05 allows latency × 1.05 or throughput ÷ 1.05
 */
public record Candidate(
    GatedRow row,
    Difference difference,
    RatioEstimate estimate,
    RunScores scores,
    double cv,
    double tolerance) {

  public Candidate {
    Objects.requireNonNull(row, "row is null");
    Objects.requireNonNull(difference, "difference is null");
    Objects.requireNonNull(estimate, "estimate is null");
    Objects.requireNonNull(scores, "scores is null");
  }

  /**
   * The two-sided, family-wise significance level. It is stricter for comparisons with earlier
   * results, which run nightly and should raise at most one false alarm in 100 nights.
   */
  public double alpha() {
    return estimate.design() == RatioEstimate.Design.RESULTS
        ? GateRules.ALPHA_OF_RESULTS
        : GateRules.ALPHA;
  }

  /** The worst tolerated ratio to the baseline; below 1 if higher is better. */
  public double ratioLimit() {
    return inverted() ? 1 / (1 + tolerance) : 1 + tolerance;
  }

  boolean paired() {
    return estimate.design() == RatioEstimate.Design.PAIRED;
  }

  /** The ratio to the baseline, oriented so that above 1 is worse for every metric. */
  double degradation() {
    return inverted() ? 1 / estimate.ratio() : estimate.ratio();
  }

  /** The worse bound of the oriented ratio's interval; infinite without an interval. */
  double maxDegradation() {
    return estimate
        .interval95()
        .map(interval -> inverted() ? 1 / interval.low() : interval.high())
        .orElse(Double.POSITIVE_INFINITY);
  }

  /** Whether the whole interval is within the tolerance in both directions. */
  boolean same() {
    return estimate
        .interval95()
        .map(interval -> interval.inside(1 / (1 + tolerance), 1 + tolerance))
        .orElse(false);
  }

  /** Whether each side has a single run, so that run-to-run variation is unknown. */
  boolean singleRuns() {
    return estimate.design() == RatioEstimate.Design.WITHIN_RUN;
  }

  public int baseRuns() {
    return singleRuns() ? 1 : estimate.baseSize();
  }

  public int runs() {
    return singleRuns() ? 1 : estimate.size();
  }

  /**
   * The fraction of run pairs in which the result's value exceeds the baseline's; empty for single
   * runs.
   */
  public Optional<Double> effect() {
    return singleRuns() ? Optional.empty() : Optional.of(estimate.superiority());
  }

  /** The smallest p-value that these run counts allow, reached when the sides do not overlap. */
  double minPValue() {
    return RankLimit.minPValue(baseRuns(), runs());
  }

  private boolean inverted() {
    return difference.metric().better() == Metric.Better.HIGHER;
  }
}
