package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SaturatedGeneratorTest {

  /** The standing of a test that the generator made invalid. */
  private static Standing standing(MemberCpus cpus, double busiestThreadPct) {
    ResultSamples samples = new ResultSamples().environment(ResultSamples.withMemberCpus(cpus));
    Scenario test = ResultSamples.put(3);
    IterationResult plain = samples.iteration(test, IterationResult.Kind.MEASUREMENT, 1, 2, 0);
    IterationResult iteration =
        RecordBuilder.copyOf(plain)
            .with(
                IterationResult::generator,
                new GeneratorResult(
                    plain.windowNs(), 0, busiestThreadPct, 0, null, null, null, null, null, null))
            .build();
    Finding limited = new Finding(Finding.Code.GENERATOR_LIMITED, "too slow");
    return Summary.of(
            samples.row(test, List.of(samples.run(1, List.of(iteration), limited))).build())
        .standing();
  }

  @ParameterizedTest
  @CsvSource({"4, 2", "3, 1", "1, 0.5"})
  void suggestsHalfTheCpusForPinnedMembers(double cpus, String half) {
    Standing standing = standing(new MemberCpus(cpus, "pinned", MemberCpus.Method.DEDICATED), 95);

    assertThat(standing.badge()).isEqualTo(Standing.Badge.INVALID);
    assertThat(standing.command()).endsWith(" -p member-cpus=" + half);
  }

  @Test
  void suggestsNoCommandIfMembersHaveNoShareToReduce() {
    assertThat(standing(MemberCpus.SHARED_ON_REQUEST, 95).command()).isEmpty();
  }

  @Test
  void suggestsTheSameCommandIfTheGeneratorWasOnlyDelayed() {
    assertThat(standing(SizeSamples.DEDICATED, 30).command()).endsWith("run quick -p runs=3");
  }
}
