package org.etcdbench.core.result.derived;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ScenarioResult;

/** The CPU usage of the generator's busiest thread. */
public final class BusiestThread {

  /** Above this CPU usage, queueing in the generator affects latencies. */
  public static final double LIMIT_PCT = 70;

  private BusiestThread() {}

  /** In percent of a CPU. Iterations are weighted by their length, as they are in the figures. */
  public static double pct(List<IterationResult> iterations) {
    List<GeneratorResult> costs =
        iterations.stream().flatMap(one -> one.recordedGenerator().stream()).toList();
    return costs.stream().mapToDouble(cost -> cost.busiestThreadPct() * cost.elapsedNs()).sum()
        / costs.stream().mapToDouble(GeneratorResult::elapsedNs).sum();
  }

  /** Whether the thread was above the limit in the test, or in one of its phases. */
  public static boolean saturated(ScenarioResult row) {
    return byPhase(row).stream().anyMatch(phase -> pct(phase) > LIMIT_PCT);
  }

  /** The iterations of all runs, grouped as reports pool them: by phase, or else all together. */
  public static Collection<List<IterationResult>> byPhase(ScenarioResult row) {
    boolean phased = !row.scenario().phases().isEmpty();
    return row.measuredRuns().stream()
        .flatMap(run -> run.measured().stream())
        .collect(Collectors.groupingBy(one -> phased ? one.index() : 1))
        .values();
  }
}
