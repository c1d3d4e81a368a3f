package org.etcdbench.report.summary.internal.run;

import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;

/**
 * A way to estimate the ratio of throughputs on separate machines from CPU time. Its errors are
 * measured in docs/reference/validation.md.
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

  /**
   * The root mean square error of an estimate's natural logarithm, which no run reduces. Custom
   * code gets the largest error of the requests that it may mainly consist of.
   */
  public double logError(ScenarioResult row) {
    Scenario test = row.scenario();
    if (test.custom()) {
      double throughLeaderPct = Math.max(writesPct, linearizablePct);
      return (mostlyWrites(row) ? throughLeaderPct : Math.max(throughLeaderPct, serializablePct))
          / 100;
    }
    double readsPct = CpuBoundRate.isLocal(test) ? serializablePct : linearizablePct;
    return (test.writes() ? writesPct : readsPct) / 100;
  }

  /** Whether the members committed a proposal for at least every second call. */
  private static boolean mostlyWrites(ScenarioResult row) {
    double proposals =
        row.measuredRuns().stream()
            .flatMap(run -> CpuBoundRate.members(run).stream().limit(1))
            .flatMap(member -> member.counter("etcd_server_proposals_committed_total").stream())
            .mapToDouble(MetricReading.Counter::increase)
            .sum();
    return 2 * proposals >= row.requests();
  }
}
