package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.report.capacity.CapacityAnswer;
import org.etcdbench.report.summary.Summary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        .contains("where p99 is 1.2 s against a target of 150 ms");
    assertThat(Summary.of(new SyntheticResults("kubernetes").result()).explanation())
        .anyMatch(sentence -> sentence.contains("Targets: p99 under 150 ms in steady"));
  }

  /** With 0.25 ms for each member, p99 is 76, 126 and 176 ms with 3, 5 and 7 members. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "members=3,5 | 3 and 5 members are both sufficient for 100 nodes. | 126 ms against a target of 150 ms",
        "members=1,3,5 | 1, 3 and 5 members are all sufficient for 100 nodes. | 126 ms against a target of 150 ms",
        "members=3,7 | 7 members are not sufficient for 100 nodes: | 76.0 ms against a target of 150 ms",
        "nodes=100,800 | 3 members are sufficient for 100 and 800 nodes. | 76.0 ms against a target of 150 ms"
      })
  void beginsWithTheSufficientClustersOrABadOneAndGivesTheMargin(
      String override, String verdict, String margin) throws ProfileException {
    BenchResult result =
        new SyntheticResults("kubernetes", override).withMedianNsPerMember(250_000).result();

    assertThat(Summary.of(result).answer()).startsWith(verdict).contains(margin);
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
