package org.etcdbench.core.run.benchmark;

import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.scenario.Scenario;

/**
 * The expected growth of each member's database without compaction. etcd keeps every revision,
 * including those of deleted keys. The generator's warm-up writes nothing to an existing cluster.
 *
 * @param bytes an upper estimate of the predictable writes
 * @param atLeast whether a timed closed load adds an unpredictable amount
 */
public record Growth(long bytes, boolean atLeast) {
  /** Estimates the growth for a whole plan. */
  public static Growth of(Plan plan) {
    long bytes = 0;
    boolean atLeast = false;
    for (Scenario scenario : plan.scenarios()) {
      bytes += plan.runs() * Math.round(ScenarioWrites.bytes(scenario));
      atLeast |= scenario.writes() && !ScenarioWrites.foreseen(scenario);
    }
    return new Growth(bytes, atLeast);
  }
}
