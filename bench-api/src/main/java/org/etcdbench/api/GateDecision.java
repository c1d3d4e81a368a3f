package org.etcdbench.api;

import org.etcdbench.api.runner.GateRunner;
import org.etcdbench.report.format.GateText;
import org.etcdbench.report.gate.GateRefusal;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GateVerdict;

/** Whether a result is worse than its baseline, by throughput, p99 latency and error rate. */
public final class GateDecision {

  private final GateReport report;

  private GateDecision(GateReport report) {
    this.report = report;
  }

  static GateDecision of(GateRunner.Answer answer) {
    if (answer instanceof GateRunner.Answer.Decided decided) {
      return new GateDecision(decided.report());
    }
    GateRefusal refusal = ((GateRunner.Answer.Refused) answer).refusal();
    throw new InconclusiveException(refusal.what() + ": " + String.join("; ", refusal.reasons()));
  }

  /** Whether a figure is significantly worse, by more than 5%. */
  public boolean regression() {
    return report.verdict() == GateVerdict.REGRESSION;
  }

  /** Whether there is too little data to rule a regression in or out. */
  public boolean inconclusive() {
    return report.verdict() == GateVerdict.INCONCLUSIVE;
  }

  /**
   * Fails a test on a regression.
   *
   * @throws InconclusiveException if the data cannot decide; {@code bench-junit} aborts the test
   */
  public void assertNoRegression() {
    if (regression()) {
      throw new AssertionError(toString());
    }
    if (inconclusive()) {
      throw new InconclusiveException(toString());
    }
  }

  /** The summary that {@code etcd-bench gate} prints. */
  @Override
  public String toString() {
    return BenchException.unchecked(
        () -> {
          StringBuilder text = new StringBuilder();
          GateText.writeSummary(report, text);
          return text.toString();
        });
  }
}
