package org.etcdbench.report.metric;

import com.google.common.collect.MapMaker;
import java.util.Map;
import org.etcdbench.core.result.MemberCost;
import org.etcdbench.core.result.MemberCosts;
import org.etcdbench.core.result.RunResult;

/** The members' costs in one run. It does not refer to the run, which is a weak key in caches. */
record RunCosts(int run, MemberCosts costs) {
  /** A jackknife combines each run many times. */
  private static final Map<RunResult, RunCosts> CACHE = new MapMaker().weakKeys().makeMap();

  static RunCosts of(RunResult run) {
    return CACHE.computeIfAbsent(run, unknown -> new RunCosts(run.run(), MemberCosts.of(run)));
  }

  double get(MemberCost cost) {
    return costs.get(cost);
  }

  double lastRevision() {
    return costs.lastRevision();
  }

  double memoryAt(MemberCost cost, double revision) {
    return costs.memoryAt(cost, revision);
  }
}
