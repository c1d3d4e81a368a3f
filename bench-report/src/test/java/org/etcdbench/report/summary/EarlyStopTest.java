package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.Invocation.Argument;
import org.etcdbench.core.result.MemberHost;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.junit.jupiter.api.Test;

class EarlyStopTest {
  private static final Scenario PUT = ResultSamples.put(3);
  private static final Finding LOST = new Finding(Code.MEMBER_LOST, "m2 does not respond");
  private static final Finding SLOW = new Finding(Code.PROBE_LATENCY, "slow reads");
  private static final Finding DELAYED = new Finding(Code.GENERATOR_LIMITED, "paused");

  private final ResultSamples samples = new ResultSamples().status(BenchResult.Status.FAILED);

  private Standing standing(RunResult last, Argument option) {
    return Summary.of(
            samples
                .row(PUT, List.of(last))
                .build()
                .withInvocation(
                    new Invocation("run", List.of(new Argument(null, "quick"), option), List.of())))
        .standing();
  }

  private Standing afterLosingAMemberOn(MemberHost host) {
    return standing(
        samples.run(PUT, 1, 1.6, 0, LOST).at(List.of(host)), new Argument("--hosts", "h1,h2,h3"));
  }

  @Test
  void namesALostHostAndResumesOnTheSameHosts() {
    Standing standing = afterLosingAMemberOn(new MemberHost("m2", "h2", null, true));

    assertThat(standing.reason()).contains("h2");
    assertThat(standing.command()).contains("--resume", "--hosts h1,h2,h3");
  }

  @Test
  void startsAgainAfterEtcdCrashed() {
    assertThat(afterLosingAMemberOn(new MemberHost("m2", "h2", null, null)).command())
        .isEqualTo("./etcd-bench run quick --hosts h1,h2,h3");
  }

  @Test
  void raisesTheLimitAfterAProtectiveStop() {
    Standing standing =
        standing(samples.run(PUT, 1, 1.6, 0, SLOW), new Argument("--stop-if", "p99>100ms"));

    assertThat(standing.reason()).doesNotContain("error");
    assertThat(standing.command()).isEqualTo("./etcd-bench run quick --stop-if 'p99>500ms'");
  }

  @Test
  void countsOnlyTheRunsOfTheResultThatStopped() {
    List<BenchResult> results =
        List.of(
            samples.row(PUT, 2, 1.6).build(),
            new ResultSamples().row(ResultSamples.put(7), 6, 3).build());
    Comparison sizes = Comparison.by(new ComparedKey.OfScenario(ScenarioKey.MEMBERS), results);

    assertThat(Summary.of(sizes, results).standing().reason()).contains(" 2 runs");
  }

  @Test
  void givesEachReasonOnce() {
    BenchResult result =
        new ResultSamples()
            .row(PUT, 2, 1.6, LOST, DELAYED)
            .row(ResultSamples.put(7), 2, 3, DELAYED)
            .build();

    assertThat(Summary.of(result).standing().reason()).containsOnlyOnce("generator");
  }

  @Test
  void doesNotSuggestRepeatingALoadThatOverloadedTheCluster() {
    BenchResult result =
        new ResultSamples()
            .row(PUT, 2, 1.6, new Finding(Code.OVERLOADED, "late"))
            .build()
            .withInvocation(new Invocation("run", List.of(new Argument(null, "quick")), List.of()));

    assertThat(Summary.of(result).standing().command()).isEmpty();
    assertThat(Summary.of(result).standing().reason()).contains("-p rate=");
  }
}
