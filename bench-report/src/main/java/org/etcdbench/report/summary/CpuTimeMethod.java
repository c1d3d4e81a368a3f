package org.etcdbench.report.summary;

import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Target;

/**
 * A way to estimate the ratio of throughputs on separate machines from CPU time. Its allowances for
 * scatter and bias are compared with measured errors in docs/reference/validation.md.
 */
enum CpuTimeMethod {
  /** Extra runs with all sizes on one CPU at the same time. */
  ONE_CPU(4, 7, 11),
  /** The test's own runs, one size after the other, on shared CPUs. */
  IN_TURN(12, 35, 7);

  // By how much ONE_CPU may overstate the ratio of 7 to 3 members.
  private static final double LEADER_WRITES_BIAS = 1.11;
  private static final double SPREAD_WRITES_BIAS = 1.05;
  private static final double LINEARIZABLE_BIAS = 1.22;
  private static final double SIZE_RATIO_OF_BIAS = 7.0 / 3;

  private final double writesPct;
  private final double linearizablePct;
  private final double serializablePct;

  CpuTimeMethod(double writesPct, double linearizablePct, double serializablePct) {
    this.writesPct = writesPct;
    this.linearizablePct = linearizablePct;
    this.serializablePct = serializablePct;
  }

  /**
   * The allowance for scatter, as the standard deviation of an estimate's natural logarithm. No run
   * reduces it. Custom code gets the largest error of the requests that it may mainly consist of.
   */
  double logError(ScenarioResult row) {
    Scenario test = row.scenario();
    if (test.custom()) {
      double throughLeaderPct = Math.max(writesPct, linearizablePct);
      return (mostlyWrites(row) ? throughLeaderPct : Math.max(throughLeaderPct, serializablePct))
          / 100;
    }
    double readsPct = CpuBoundRate.isLocal(test) ? serializablePct : linearizablePct;
    return (test.writes() ? writesPct : readsPct) / 100;
  }

  /**
   * The factor by which an estimate may be too high; below 1 if it may be too low, because the
   * baseline is the larger cluster. Messages between members are cheaper on one CPU, which favors
   * the cluster that sends more of them. The factor widens an interval, and is not a correction,
   * because it depends on the machine.
   */
  double bias(Scenario base, Scenario test) {
    if (this != ONE_CPU) {
      return 1;
    }
    double steps =
        Math.log((double) test.members() / base.members()) / Math.log(SIZE_RATIO_OF_BIAS);
    return Math.pow(biasOnOneCpu(test), steps);
  }

  private static double biasOnOneCpu(Scenario test) {
    if (test.custom() || test.mixed().isPresent()) {
      return LINEARIZABLE_BIAS;
    }
    if (test.writes()) {
      return test.target().equals(Target.ALL) ? SPREAD_WRITES_BIAS : LEADER_WRITES_BIAS;
    }
    return CpuBoundRate.isLocal(test) ? 1 : LINEARIZABLE_BIAS;
  }

  /** Whether the members committed a proposal for at least every second call. */
  private static boolean mostlyWrites(ScenarioResult row) {
    double proposals =
        row.measuredRuns().stream()
            .flatMap(run -> CpuBoundRate.members(run).stream().limit(1))
            .flatMap(member -> member.counter(EtcdMetric.COMMITTED.id()).stream())
            .mapToDouble(MetricReading.Counter::increase)
            .sum();
    return 2 * proposals >= row.requests();
  }
}
