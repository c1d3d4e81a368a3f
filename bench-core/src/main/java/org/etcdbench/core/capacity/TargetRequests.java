package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.DriverOverhead;
import org.etcdbench.core.run.checks.GeneratorInfluence;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.OperationRows;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;

/**
 * The requests of a trial that one target applies to.
 *
 * @param test the trial as a row with one run
 * @param parts the rows of the target's operation; empty if the target applies to all requests
 */
record TargetRequests(Slo target, ScenarioResult test, List<ScenarioResult> parts) {

  static TargetRequests of(Slo target, Scenario scenario, MeasuredRun measured) {
    List<Scenario> all = scenario.parts();
    List<ScenarioResult> parts =
        target.only().stream()
            .flatMap(operation -> OperationRows.of(scenario, operation).stream())
            .filter(part -> all.indexOf(part) < measured.parts().size())
            .map(part -> row(part, measured.parts().get(all.indexOf(part))))
            .toList();
    return new TargetRequests(target, row(scenario, measured.run()), parts);
  }

  static ScenarioResult row(Scenario scenario, RunResult run) {
    return ScenarioResult.unjudged(scenario, List.of(run));
  }

  /** The operation of these requests; empty if they are all that the test measures. */
  Optional<Operation> operation() {
    // a table of writes beside watchers must also say which of the two it shows
    return target
        .only()
        .filter(only -> only != Operation.MIX && test.scenario().operations().size() > 1);
  }

  /** The response times of the successes. */
  Latency ok() {
    return Latency.merge(runs().map(RunResult::ok).toList());
  }

  /** The target's percentile divided by its limit; 0 for a target on errors. */
  double shareOfLimit() {
    Criterion criterion = Criterion.of(target);
    Latency ok = ok();
    return criterion
        .limit()
        .filter(limit -> ok.count() > 0)
        .map(limit -> ok.percentileNs(100 * (1 - criterion.allowedShare())) / limit.toNanos())
        .orElse(0.0);
  }

  /** Whether a report would withhold their p99 because of the generator's delays. */
  boolean generatorRaisedP99() {
    return rows().stream().anyMatch(row -> GeneratorInfluence.distorts(Slo.Figure.P99, row, test));
  }

  /**
   * Of the late requests, the share that would have been late without the generator's start delay
   * and the driver's own work.
   */
  double shareLateAnyway() {
    long driverNs = DriverOverhead.of(test).map(work -> Math.round(work.cpuNs())).orElse(0L);
    Optional<Duration> limit = Criterion.of(target).limit();
    if (limit.isEmpty()) {
      return 1;
    }
    List<IterationResult> iterations = runs().flatMap(run -> run.measured().stream()).toList();
    return GeneratorInfluence.shareLateAnyway(iterations, limit.get(), Duration.ofNanos(driverNs));
  }

  private List<ScenarioResult> rows() {
    return parts.isEmpty() ? List.of(test) : parts;
  }

  private Stream<RunResult> runs() {
    return rows().stream().flatMap(row -> row.runs().stream());
  }
}
