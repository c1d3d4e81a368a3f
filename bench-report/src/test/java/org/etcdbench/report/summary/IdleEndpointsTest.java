package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.junit.jupiter.api.Test;

class IdleEndpointsTest {
  private static final ClusterSnapshot THREE =
      ClusterSnapshot.of(Stream.of("m1", "m2", "m3").map(IdleEndpointsTest::member).toList());

  private static MemberStatus member(String name) {
    return ResultParts.member(name, "http://" + name, name)
        .with(MemberStatus::version, "3.6.4")
        .with(MemberStatus::raftTerm, 1)
        .with(MemberStatus::raftIndex, 1)
        .with(MemberStatus::raftAppliedIndex, 1)
        .build();
  }

  private static String caveats(Target target, int conns) {
    Scenario test =
        Scenarios.put(
            3,
            target,
            new ClosedLoad(conns, conns),
            0,
            1,
            new IterationLength.Requests(100, false));
    RunResult sample = new ResultSamples().run(test, 1, 1.6, 0);
    RunResult run =
        ResultParts.run(sample.iterations())
            .with(RunResult::startedAt, sample.startedAt())
            .with(RunResult::pinned, sample.pinned())
            .with(RunResult::before, THREE)
            .with(RunResult::after, THREE)
            .build();
    BenchResult result =
        new ResultSamples()
            .environment(CommandSamples.existing(CommandSamples.profile("put")).environment())
            .row(test, List.of(run))
            .build()
            .withInvocation(new Invocation("benchmark", List.of(), List.of()));
    return String.join(" ", Summary.of(result).caveats());
  }

  @Test
  void countsTheUsedEndpointsIfThereAreTooFewConnections() {
    assertThat(caveats(Target.ALL, 1)).contains("1 of the 3 endpoints");
  }

  @Test
  void saysNothingIfEveryTargetedEndpointHasAConnection() {
    assertThat(caveats(Target.ALL, 3) + caveats(Target.LEADER, 1)).doesNotContain("endpoints");
  }
}
