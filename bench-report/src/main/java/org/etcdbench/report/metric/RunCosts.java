package org.etcdbench.report.metric;

import com.google.common.base.Suppliers;
import com.google.common.collect.MapMaker;
import java.util.Map;
import java.util.function.Supplier;
import org.etcdbench.core.result.MemberCosts;
import org.etcdbench.core.result.RunResult;

/** The members' costs in one run. It does not refer to the run, which is a weak key in caches. */
record RunCosts(int run, Supplier<MemberCosts> costs) {
  /** A run is measured alone and as a part of its test. */
  private static final Map<RunResult, RunCosts> CACHE = new MapMaker().weakKeys().makeMap();

  static RunCosts of(RunResult run) {
    return CACHE.computeIfAbsent(run, unknown -> lazy(run.at(run.placement())));
  }

  /** Finding the costs visits every metric of every member, and most reports show none. */
  private static RunCosts lazy(RunResult copy) {
    return new RunCosts(copy.run(), Suppliers.memoize(() -> MemberCosts.of(copy)));
  }

  MemberCosts all() {
    return costs.get();
  }
}
