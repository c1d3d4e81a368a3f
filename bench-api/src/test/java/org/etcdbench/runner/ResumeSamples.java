package org.etcdbench.runner;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.benchmark.ResumedRows;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Summary;

/** Continues stored results as the runner does, but with given runs. */
record ResumeSamples(Plan plan, Environment environment) {
  static final Finding INTERRUPTED = new Finding(Finding.Code.INTERRUPTED, "interrupted");

  record TestRun(Scenario test, RunResult run) {}

  static ResumeSamples of(Environment environment, Scenario... tests) {
    return new ResumeSamples(TestProfiles.gentle("quick").with(List.of(tests)), environment);
  }

  BenchResult measured(Status status, List<TestRun> runs) {
    BenchResult part = unjudged(runs);
    return result(status, part.profile(), ResumedRows.of(plan, List.of(part), List.of()));
  }

  int finishedRuns(BenchResult stored) {
    return new Resumption(Path.of("result"), stored).finishedRuns(plan);
  }

  BenchResult resumed(BenchResult stored, Status status, List<TestRun> runs) {
    Resumption resumption = new Resumption(Path.of("result"), stored);
    int kept = finishedRuns(stored);
    return result(
        status,
        new ResultSamples().resumedAfter(resumption.stops(kept)).build().profile(),
        ResumedRows.of(
            plan, List.of(stored.withFirstRuns(kept), unjudged(runs)), resumption.dropped(kept)));
  }

  static List<Objective.Verdict> verdicts(BenchResult result, List<String> targets) {
    return Summary.of(result, targets.stream().map(Slo::parse).toList()).objectives().stream()
        .map(objective -> objective.outcomes().get(0).verdict())
        .toList();
  }

  private BenchResult unjudged(List<TestRun> runs) {
    Map<Scenario, List<RunResult>> byTest = new LinkedHashMap<>();
    runs.forEach(
        one -> byTest.computeIfAbsent(one.test(), any -> new ArrayList<>()).add(one.run()));
    ResultSamples samples = new ResultSamples().environment(environment);
    byTest.forEach(samples::row);
    return samples.build();
  }

  private BenchResult result(Status status, ProfileSource source, ResumedRows merged) {
    BenchResult empty = new ResultSamples().build();
    return new BenchResult(
        empty.schemaVersion(),
        empty.id(),
        status,
        empty.startedAt(),
        empty.endedAt(),
        source.withDropped(merged.withoutRow()),
        environment,
        merged.rows(),
        null,
        null);
  }
}
