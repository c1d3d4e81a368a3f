package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.report.summary.CapacityAnswer;
import org.etcdbench.report.summary.Summary;
import org.junit.jupiter.api.Test;

/** In these made-up results, p99 is 400 ms for each member. */
class KubernetesAnswerTest {
  private static String answer(Finding... findings) throws ProfileException {
    return Summary.of(new SyntheticResults("kubernetes", "nodes=1000").result(findings)).answer();
  }

  @Test
  void namesThePhaseThatMissesItsTargetAndStatesTheTargets() throws ProfileException {
    assertThat(answer())
        .startsWith(
            "3 members are not sufficient for 1,000 nodes: over 1% of the requests in steady took longer than 150 ms.")
        .contains("where p99 is 1.2 s", "Targets: p99 under 150 ms in steady");
  }

  @Test
  void anOverloadIsAnAnswer() throws ProfileException {
    assertThat(answer(new Finding(Finding.Code.OVERLOADED, "too many requests were waiting")))
        .contains("not sufficient for 1,000 nodes: the cluster cannot sustain the load.");
  }

  @Test
  void aSlowLoadGeneratorIsNotBlamedOnTheCluster() throws ProfileException {
    assertThat(answer(new Finding(Finding.Code.GENERATOR_LIMITED, "requests were sent late")))
        .startsWith("This run does not show whether 3 members are sufficient");
  }

  @Test
  void aCapacitySearchAnswersInNodes() throws ProfileException {
    CapacityAnswer answer =
        CapacityAnswer.of(new SyntheticResults("kubernetes").capacity(1, 5)).get(0);
    double nodes = 100 * answer.planningPerSec().or(answer::holds).orElseThrow() / 22.53;

    assertThat(Double.parseDouble(answer.sentence().replaceAll("(?s).*nodes=(\\d+).*", "$1")))
        .isBetween(0.9 * nodes, nodes);
    assertThat(answer.remarks()).anyMatch(remark -> remark.contains("compactions"));
  }

  @Test
  void anUndecidedSearchAnswersWithARangeOfNodes() throws ProfileException {
    BenchResult decided = new SyntheticResults("kubernetes").capacity(1, 5);
    CapacityResult search = decided.searches().get(0);
    // 100 nodes send 22.53 requests per second in a rollout
    CapacityResult undecided =
        new CapacityResult(
            search.scenario(),
            1,
            search.targets(),
            null,
            null,
            200.0,
            false,
            CapacityResult.End.COMPLETE,
            "",
            search.trials(),
            new CapacityEstimate(100, 75, 135));

    assertThat(CapacityAnswer.of(decided.withSearches(List.of(undecided))).get(0).sentence())
        .startsWith("The request rate is enough for between 330 and 590 nodes in a rollout.");
  }

  @Test
  void saysInHowManyRunsAPhaseMissedItsTarget() throws ProfileException {
    assertThat(Summary.of(new SyntheticResults("kubernetes", "runs=3").result()).answer())
        .contains("took longer than 150 ms (in 3 of 3 runs).");
  }
}
