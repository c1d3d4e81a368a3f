package org.etcdbench.api;

import org.etcdbench.api.runner.GateRunner;
import org.etcdbench.report.gate.GateRefusal;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GateVerdict;
import org.etcdbench.report.internal.view.gate.GateView;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of comparing a result with its baseline on throughput, latency, error rate, and the
 * CPU time and memory of managed members.
 */
public final class GateDecision {

  private final GateReport report;
  private final ProgramHints hints;

  private GateDecision(GateReport report, ProgramHints hints) {
    this.report = report;
    this.hints = hints;
  }

  /**
   * Returns the decision, or throws if there is none.
   *
   * @param failed whether the result itself is at fault if it is invalid, rather than the machine
   * @param cause what its custom code threw, if anything
   */
  static GateDecision of(
      GateRunner.Answer answer, boolean failed, @Nullable Throwable cause, ProgramHints hints) {
    if (answer instanceof GateRunner.Answer.Decided decided) {
      return new GateDecision(decided.report(), hints);
    }
    GateRefusal refusal = ((GateRunner.Answer.Refused) answer).refusal();
    String message = hints.reword(refusal.what() + ": " + String.join("; ", refusal.reasons()));
    throw failed && refusal.kind() == GateRefusal.Kind.INVALID
        ? new BenchException(message, cause)
        : new InconclusiveException(message);
  }

  /** Returns whether a metric is worse than its tolerance allows, with statistical significance. */
  public boolean regression() {
    return report.verdict() == GateVerdict.REGRESSION;
  }

  /** Returns whether there is too little data to confirm or rule out a regression. */
  public boolean inconclusive() {
    return report.verdict() == GateVerdict.INCONCLUSIVE;
  }

  /**
   * Fails the calling test if there is a regression.
   *
   * @throws InconclusiveException if the comparison is inconclusive; {@code bench-junit} then
   *     aborts the test
   */
  public void assertNoRegression() {
    if (regression()) {
      throw new AssertionError(toString());
    }
    if (inconclusive()) {
      throw new InconclusiveException(toString());
    }
  }

  /** Returns the summary of {@code etcd-bench gate}, with hints that name methods. */
  @Override
  public String toString() {
    return BenchException.unchecked(
        () -> {
          StringBuilder text = new StringBuilder();
          TerminalWriter.USUAL.writeSummary(GateView.of(report).withoutCommand(), text);
          return hints.reword(text.toString());
        });
  }
}
