package org.etcdbench.api;

import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.gate.GateAnswer;
import org.etcdbench.report.gate.GateRefusal;
import org.etcdbench.report.gate.GateVerdict;
import org.etcdbench.report.gate.GateView;
import org.etcdbench.report.gate.GatedResults;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.runner.GateRunner;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of comparing a result with its baseline on throughput, latency, error rate, and the
 * CPU time and memory of managed members. It includes the result's own targets.
 */
public final class GateDecision {

  private final GateAnswer answer;
  private final GatedResults results;
  private final ProgramHints hints;

  private GateDecision(GateAnswer answer, GatedResults results, ProgramHints hints) {
    this.answer = answer;
    this.results = results;
    this.hints = hints;
  }

  /**
   * Returns the decision, or throws if there is none.
   *
   * @param failed whether the result itself is at fault if it is invalid, rather than the machine
   * @param cause what its custom code threw, if anything
   */
  static GateDecision of(
      GateRunner.Answer answer,
      BenchResult result,
      boolean failed,
      @Nullable Throwable cause,
      ProgramHints hints) {
    if (answer instanceof GateRunner.Answer.Decided decided) {
      return new GateDecision(GateAnswer.of(decided.report(), result), decided.results(), hints);
    }
    GateRefusal refusal = ((GateRunner.Answer.Refused) answer).refusal();
    String message = hints.reword(refusal.what() + ": " + String.join("; ", refusal.reasons()));
    if (refusal.kind() == GateRefusal.Kind.TARGET_MISSED) {
      throw new AssertionError(message);
    }
    throw failed && refusal.kind() == GateRefusal.Kind.INVALID
        ? new BenchException(message, cause)
        : new InconclusiveException(message);
  }

  /**
   * Returns whether a metric is significantly worse than its tolerance allows, too many requests
   * failed, or a target was missed.
   */
  public boolean regression() {
    return answer.verdict() == GateVerdict.REGRESSION;
  }

  /** Returns whether there is too little data to confirm or rule out a regression. */
  public boolean inconclusive() {
    return answer.verdict() == GateVerdict.INCONCLUSIVE;
  }

  /**
   * Fails the calling test unless {@code etcd-bench gate} would exit with 0. An {@link
   * #inconclusive} comparison passes only against earlier results, if everything was checked and
   * the result is not suspicious.
   *
   * @throws AssertionError if there is a {@link #regression}
   * @throws InconclusiveException if the comparison is inconclusive and does not pass
   */
  public void assertNoRegression() {
    if (regression()) {
      throw new AssertionError(toString());
    }
    if (answer.outcome() == GateAnswer.Outcome.UNDECIDED) {
      throw new InconclusiveException(toString());
    }
  }

  /** Returns the summary of {@code etcd-bench gate}, with hints that name methods. */
  @Override
  public String toString() {
    return BenchException.unchecked(
        () -> {
          StringBuilder text = new StringBuilder();
          TerminalWriter.USUAL.writeSummary(
              GateView.of(answer, results, () -> "result.accept(folder)"), text);
          return hints.reword(text.toString());
        });
  }
}
