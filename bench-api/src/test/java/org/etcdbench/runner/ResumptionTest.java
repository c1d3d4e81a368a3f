package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.MemberHost;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.verdict.RunEnding;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResumptionTest {
  private static int finishedRunsAfterLosingAMemberOn(MemberHost host) {
    Scenario put = ResultSamples.put(3);
    Plan plan = TestProfiles.gentle("quick").with(List.of(put));
    ResultSamples samples = new ResultSamples();
    RunResult good = samples.run(put, 1, 1.6, 0);
    RunResult broken =
        samples.run(put, 2, 1.6, 0, new Finding(Code.MEMBER_LOST, "m2")).at(List.of(host));
    return new Resumption(Path.of("result"), samples.row(put, List.of(good, broken)).build())
        .finishedRuns(plan);
  }

  @Test
  void repeatsTheRunInWhichAHostWasLost() {
    assertThat(finishedRunsAfterLosingAMemberOn(new MemberHost("m2", "h2", null, true))).isOne();
  }

  @Test
  void repeatsTheRunInWhichTheHeapWasFull() {
    Scenario put = ResultSamples.put(3);
    ResultSamples samples = new ResultSamples();
    List<RunResult> runs =
        List.of(samples.run(put, 1, 1.6, 0), samples.run(put, 2, 1.6, 0, RunEnding.OUT_OF_MEMORY));

    Resumption resumption = new Resumption(Path.of("result"), samples.row(put, runs).build());

    assertThat(resumption.finishedRuns(TestProfiles.gentle("quick").with(List.of(put)))).isOne();
  }

  @ParameterizedTest
  @CsvSource({"DEDICATED, 2", "SIMULTANEOUS_QUOTA, 3"})
  void extraRunsFinishARepetitionOnlyIfItHasNoMeasuredRuns(MemberCpus.Method method, int finished) {
    Plan plan =
        TestProfiles.plan(
            """
            members: [3, 7]
            size-runs: { headline: 5, others: 2 }
            scenarios: [{ operation: put, load: 100/100 }]
            """);
    ResultSamples samples = new ResultSamples();
    List<ScenarioResult> rows = new ArrayList<>();
    for (Scenario test : plan.scenarios()) {
      List<RunResult> runs = Stream.of(1, 2, 3).map(run -> samples.run(test, run, 2, 0)).toList();
      Verdict valid = new Verdict(List.of());
      rows.add(
          new ScenarioResult(
              test, runs.subList(0, 2), valid, null, null, ResultParts.row(test, runs, valid)));
    }
    BenchResult empty = samples.build();
    BenchResult stored =
        RecordBuilder.copyOf(empty)
            .with(BenchResult::status, BenchResult.Status.INTERRUPTED)
            .with(
                BenchResult::environment,
                ResultSamples.withMemberCpus(new MemberCpus(1.0, "by a test", method)))
            .with(BenchResult::scenarios, rows)
            .build();

    assertThat(new Resumption(Path.of("result"), stored).finishedRuns(plan)).isEqualTo(finished);
  }

  @Test
  void keepsTheRunInWhichEtcdCrashed() {
    assertThat(finishedRunsAfterLosingAMemberOn(new MemberHost("m2", "h2", null, null)))
        .isEqualTo(2);
  }
}
