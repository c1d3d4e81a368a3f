package org.etcdbench.api.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.MemberHost;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.api.Test;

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
  void keepsTheRunInWhichEtcdCrashed() {
    assertThat(finishedRunsAfterLosingAMemberOn(new MemberHost("m2", "h2", null))).isEqualTo(2);
  }
}
