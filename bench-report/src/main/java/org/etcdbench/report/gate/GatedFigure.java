package org.etcdbench.report.gate;

import java.util.Objects;
import java.util.Optional;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.Interval;
import org.jspecify.annotations.Nullable;

/**
 * One metric of one test, with its verdict.
 *
 * @param adjustedP the p-value, adjusted for multiple comparisons ({@link
 *     org.etcdbench.report.stats.StepDown})
 * @param reason a short phrase that explains the verdict
 * @param advice the runs needed for a conclusive verdict; null if no more are needed
 * @param visibleChange the smallest change detectable with 80% power, where 0.07 is a factor of
 *     1.07; null if unknown
 * @param usualRange the lowest and highest figure of the results at the baseline's level; null if
 *     runs were compared instead of results
 */
public record GatedFigure(
    Candidate candidate,
    double adjustedP,
    GateVerdict verdict,
    String reason,
    @Nullable RunsAdvice advice,
    @Nullable Double visibleChange,
    @Nullable Interval usualRange) {

  public GatedFigure {
    Objects.requireNonNull(candidate, "candidate is null");
    Objects.requireNonNull(verdict, "verdict is null");
    Objects.requireNonNull(reason, "reason is null");
  }

  /** The smallest change detectable with 80% power; empty if unknown. */
  public Optional<Double> visible() {
    return Optional.ofNullable(visibleChange);
  }

  /** The range of the baseline's results; empty if runs were compared instead of results. */
  public Optional<Interval> usual() {
    return Optional.ofNullable(usualRange);
  }

  /**
   * Whether the result's value is only a lower bound, because a run had too few requests for the
   * percentile. Such a figure is reported only if it shows a regression.
   */
  public boolean lowerBound() {
    return candidate.row().skipped().contains(candidate.difference().metric());
  }

  /** Whether a slower result would change this figure. A fixed rate sets the throughput. */
  public boolean showsSlowdown() {
    return !(candidate.row().fixedRate() && candidate.difference().metric().equals(Metrics.QPS));
  }

  /** A lower bound says nothing unless it is worse than the baseline. */
  boolean isReported() {
    return !lowerBound() || verdict == GateVerdict.REGRESSION;
  }

  /** The runs needed for a conclusive verdict; empty if no more are needed. */
  public Optional<RunsAdvice> runsNeeded() {
    return Optional.ofNullable(advice);
  }
}
