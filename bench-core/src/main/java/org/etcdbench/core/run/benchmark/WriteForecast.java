package org.etcdbench.core.run.benchmark;

import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.WindowMargins;

/**
 * An estimate of a plan's writes to an existing cluster.
 *
 * @param writes the number of key writes, including overwrites
 * @param bytes the possible growth of each member's database
 */
public record WriteForecast(long writes, long bytes) {

  /** Estimates the writes of a whole plan. */
  public static WriteForecast of(Plan plan) {
    double writes = 0;
    double bytes = 0;
    for (Scenario scenario : plan.scenarios()) {
      double unforeseen = plan.runs() * unforeseen(scenario);
      double all = plan.runs() * ScenarioWrites.count(scenario) + unforeseen;
      writes += all;
      bytes +=
          plan.runs() * ScenarioWrites.bytes(scenario)
              + unforeseen * ScenarioWrites.bytesPerRequest(scenario);
    }
    return new WriteForecast(Math.round(writes), Math.round(bytes));
  }

  /**
   * An upper estimate of the growth of each member's database from the writes that do not depend on
   * the cluster's speed. etcd keeps every revision until a compaction, including those of deleted
   * keys. The generator's warm-up writes nothing to an existing cluster.
   */
  public static long foreseenBytes(Plan plan) {
    return plan.scenarios().stream()
        .mapToLong(scenario -> plan.runs() * Math.round(ScenarioWrites.bytes(scenario)))
        .sum();
  }

  /** Estimates the writes of a run whose number depends on the cluster's speed. */
  private static double unforeseen(Scenario scenario) {
    if (!scenario.writes() || !(scenario.load() instanceof ClosedLoad)) {
      return 0;
    }
    long aroundWindow = WindowMargins.unmeasuredRequests(scenario.clients().orElseThrow());
    double perSec = Estimate.assumedPerSec(scenario);
    return Stream.of(scenario.warmup(), scenario.measurement())
        .filter(iterations -> !(iterations.length() instanceof IterationLength.Requests))
        .mapToDouble(
            iterations ->
                Estimate.of(scenario, iterations).toMillis() / 1e3 * perSec
                    + (double) iterations.count() * aroundWindow)
        .sum();
  }
}
