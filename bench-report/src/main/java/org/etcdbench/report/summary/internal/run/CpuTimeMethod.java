package org.etcdbench.report.summary.internal.run;


/**
 * A way to estimate the ratio of throughputs on separate machines from CPU time. The errors are
 * those in docs/design/statistics.md.
 */
public enum CpuTimeMethod {
  /** The test's own runs, in which every member had the same quota. */
  QUOTA(2),
  /** Extra runs with all sizes on one CPU at the same time. */
  ONE_CPU(3),
  /** The test's own runs, one size after the other, on shared CPUs. */
  IN_TURN(15);

  private final double errorPct;

  CpuTimeMethod(double errorPct) {
    this.errorPct = errorPct;
  }

  /** The root mean square error of an estimate's natural logarithm, which no run reduces. */
  public double logError() {
    return errorPct / 100;
  }
}
