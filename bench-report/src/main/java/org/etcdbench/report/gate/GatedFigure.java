package org.etcdbench.report.gate;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A figure that was judged.
 *
 * @param candidate what was judged
 * @param adjustedP how likely any difference as large is by chance alone, among all figures that
 *     were judged together ({@link org.etcdbench.report.stats.StepDown})
 * @param verdict on it
 * @param reason of the verdict, a few words
 * @param advice how many runs would tell more; null where the verdict needs no more
 * @param visibleChange the least change that would be told from chance in four cases of five: 0.07
 *     is 1.07 times as much; null where that is not known
 */
public record GatedFigure(
    Candidate candidate,
    double adjustedP,
    GateVerdict verdict,
    String reason,
    @Nullable RunsAdvice advice,
    @Nullable Double visibleChange) {

  public GatedFigure {
    Objects.requireNonNull(candidate, "candidate is null");
    Objects.requireNonNull(verdict, "verdict is null");
    Objects.requireNonNull(reason, "reason is null");
  }

  /** One of which it is not known how large a change would have to be. */
  public GatedFigure(
      Candidate candidate,
      double adjustedP,
      GateVerdict verdict,
      String reason,
      @Nullable RunsAdvice advice) {
    this(candidate, adjustedP, verdict, reason, advice, null);
  }

  /** The least change that would be told from chance in four cases of five; empty if unknown. */
  public Optional<Double> visible() {
    return Optional.ofNullable(visibleChange);
  }

  /** How many runs would tell more; empty where the verdict needs no more. */
  public Optional<RunsAdvice> runsNeeded() {
    return Optional.ofNullable(advice);
  }
}
