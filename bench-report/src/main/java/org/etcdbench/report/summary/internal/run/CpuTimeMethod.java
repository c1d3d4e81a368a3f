package org.etcdbench.report.summary.internal.run;

import org.etcdbench.core.scenario.Scenario;

/**
 * A way to estimate the ratio of throughputs on separate machines from CPU time. Its errors are
 * measured in docs/design/statistics.md.
 */
public enum CpuTimeMethod {
  /** Extra runs with all sizes on one CPU at the same time. */
  ONE_CPU(4, 7, 11),
  /** The test's own runs, one size after the other, on shared CPUs. */
  IN_TURN(12, 35, 7);

  private final double writesPct;
  private final double linearizablePct;
  private final double serializablePct;

  CpuTimeMethod(double writesPct, double linearizablePct, double serializablePct) {
    this.writesPct = writesPct;
    this.linearizablePct = linearizablePct;
    this.serializablePct = serializablePct;
  }

  /** The root mean square error of an estimate's natural logarithm, which no run reduces. */
  public double logError(Scenario test) {
    double readsPct = CpuBoundRate.isLocal(test) ? serializablePct : linearizablePct;
    return (test.writes() ? writesPct : readsPct) / 100;
  }
}
