package org.etcdbench.core.result.derived;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.DeadlineTicks;
import org.etcdbench.core.util.Units;

/**
 * The CPU time that a built-in driver spent on each request, if that is a material part of the mean
 * latency. It is an upper bound of the delay, because a member sends while the driver reads.
 */
public record DriverOverhead(double cpuNs, double meanLatencyNs) {
  /** On loopback, a client written in C also works for a quarter of a small request's latency. */
  private static final double MIN_SHARE = 0.25;

  /** Waking an idle thread for one small request can cost a virtual machine half of this. */
  private static final double MIN_CPU_NS = 2_000_000;

  /** One check for timeouts, which delays no request; 90 µs were measured on a virtual machine. */
  private static final double TICK_NS = 200_000;

  /** Each check visits every connection, whose state an idle CPU has not cached. */
  private static final double TICK_NS_PER_CONNECTION = 2_000;

  /** Starting and ending a window, which can load classes. */
  private static final double WINDOW_NS = 20_000_000;

  /** Empty if the overhead is small or unknown. */
  public static Optional<DriverOverhead> of(ScenarioResult row) {
    return of(
        row.scenario(),
        row.measuredRuns().stream().flatMap(run -> run.measured().stream()).toList());
  }

  /** The overhead in the measured ones of these iterations; empty if it is small or unknown. */
  public static Optional<DriverOverhead> of(Scenario test, List<IterationResult> iterations) {
    // the same threads receive the events
    if (test.watchers() > 0) {
      return Optional.empty();
    }
    double tickNs = TICK_NS + TICK_NS_PER_CONNECTION * test.load().conns();
    double idleShare = tickNs / DeadlineTicks.periodNs(test.deadline());
    double cpuNs = 0;
    double latencyNs = 0;
    long requests = 0;
    long succeeded = 0;
    for (IterationResult window : iterations) {
      GeneratorResult cost = window.generator();
      if (window.kind() == IterationResult.Kind.MEASUREMENT
          && cost != null
          && cost.driverCpuNs() != null) {
        cpuNs += cost.driverCpuNs() - WINDOW_NS - idleShare * cost.elapsedNs();
        requests += cost.requests();
        latencyNs += window.ok().sumNs();
        succeeded += window.ok().count();
      }
    }
    if (requests == 0 || succeeded == 0) {
      return Optional.empty();
    }
    double meanNs = latencyNs / succeeded;
    // any work beyond the latency was done between requests
    double eachNs = Math.min(meanNs, cpuNs / requests);
    return eachNs >= Math.max(MIN_CPU_NS, MIN_SHARE * meanNs)
        ? Optional.of(new DriverOverhead(eachNs, meanNs))
        : Optional.empty();
  }

  /** The CPU time in percent of the mean latency. */
  public double pct() {
    return Units.PERCENT * cpuNs / meanLatencyNs;
  }
}
