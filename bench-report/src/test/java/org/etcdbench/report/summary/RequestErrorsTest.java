package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

class RequestErrorsTest {

  private static Standing standing(String error, Finding finding) {
    ResultSamples samples = new ResultSamples();
    Scenario put = ResultSamples.put(3);
    IterationResult sample = samples.iteration(put, IterationResult.Kind.MEASUREMENT, 1, 1, 5);
    IterationResult failed =
        RecordBuilder.copyOf(sample)
            .with(IterationResult::errorTexts, Map.of(error, 5L))
            .with(IterationResult::generator, null)
            .build();
    List<RunResult> runs = List.of(samples.run(1, List.of(failed)));
    return Summary.of(samples.row(put, runs, finding).build()).standing();
  }

  @Test
  void theStandingBeginsWithTheErrorAndItsRemedyAndSuggestsNoRepeat() {
    Standing standing =
        standing(
            "invalid argument: etcdserver: request is too large",
            new Finding(Finding.Code.ERRORS, "5 failed"));

    assertThat(standing.reason())
        .startsWith(
            "Requests failed with \"etcdserver: request is too large\": lower value-size, or raise etcd's --max-request-bytes.");
    assertThat(standing.command()).isEmpty();
  }

  @Test
  void leavesOutErrorsWithinTheLimit() {
    assertThat(
            standing("etcdserver: no leader", new Finding(Finding.Code.SOME_ERRORS, "5 failed"))
                .reason())
        .doesNotContain("no leader");
  }
}
