package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.run.benchmark.PlannedRuns;
import org.etcdbench.core.scenario.Scenario;

/** Results with the runs that the harness plans for a comparison of sizes. */
final class PlannedSamples {
  private PlannedSamples() {}

  /** The planned runs, in which the busiest of 7 members needs 25% more CPU time than that of 3. */
  static BenchResult of(MemberCpus cpus, PlannedRuns planned) {
    return of(cpus, planned, run -> SizeSamples.observed(run, 1, 0.4, false));
  }

  private static BenchResult of(
      MemberCpus cpus, PlannedRuns planned, UnaryOperator<RunResult> observe) {
    ResultSamples samples = new ResultSamples();
    List<ScenarioResult> rows = new ArrayList<>();
    int repetitions = planned.plan().repetitions();
    for (Scenario test : planned.plan().scenarios()) {
      List<RunResult> all =
          IntStream.rangeClosed(1, repetitions)
              .mapToObj(run -> samples.run(test, run, test.members() == 3 ? 20 : 25, 0))
              .map(observe)
              .toList();
      Verdict valid = new Verdict(List.of(ResultSamples.SHARED_HOST));
      rows.add(
          new ScenarioResult(
              test,
              all.stream().filter(run -> planned.tests(run.run()).contains(test)).toList(),
              valid,
              ResultParts.cause(Cause.Kind.NONE, List.of(), "evidence", "", Map.of()),
              null,
              planned.oneCpu() && test.saturates() ? ResultParts.row(test, all, valid) : null));
    }
    return SizeSamples.of(cpus, rows);
  }

  /** The planned runs on a machine whose members report no CPU time. */
  static BenchResult withoutCpuTime(PlannedRuns planned) {
    return of(SizeSamples.UNAVAILABLE, planned, run -> run);
  }
}
