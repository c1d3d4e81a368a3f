package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeConditionsTest {
  @Test
  void namesPredictForEstimatedAndMeasuredThroughput() {
    for (MemberCpus cpus : List.of(SizeSamples.QUOTA, SizeSamples.UNAVAILABLE)) {
      assertThat(Summary.of(SizeSamples.of(cpus, 5)).headline().conditions())
          .singleElement()
          .asString()
          .contains("predict");
    }
  }

  @Test
  void givesTheLinksCeilingOfEachSizeForLargeValues() {
    assertThat(summary(16_384, 25, 25).headline().conditions())
        .last()
        .asString()
        .containsSubsequence("3,570", "1,190", "-67%");
  }

  @ParameterizedTest
  @CsvSource({"500, false", "700, true"})
  void givesTheCeilingForAFixedRateOnlyIfItTakesHalfOfTheLink(double perSec, boolean shown) {
    Scenario test = SweepSamples.writes(7, CapacitySamples.at(7, perSec).load(), 16_384);

    assertThat(LinkCeiling.sentence(List.of(test), List.of(1, 7)).isPresent()).isEqualTo(shown);
  }

  @Test
  void statesNoBoundIfTwoRunsDisagree() {
    Summary summary = summary(256, 16, 24);

    assertThat(summary.headline().conclusion()).contains("2 runs").doesNotContain("%");
    assertThat(summary.headline().changes())
        .extracting(HeadlineChange::decision)
        .containsExactly(Change.Kind.UNCLEAR);
    assertThat(summary.standing().command()).isNotEmpty();
  }

  @Test
  void suggestsFourTimesTheRunsIfFiveGiveNoUsefulBound() {
    assertThat(summary(256, 10, 40, 12, 35, 20).standing().command()).endsWith("--runs 20");
  }

  @Test
  void statesANarrowBound() {
    Summary summary = summary(256, 18, 22, 19, 21, 20);

    assertThat(summary.headline().conclusion()).contains("%");
    assertThat(summary.standing().command()).isEmpty();
  }

  /** Writes take 20 ms with 3 members, and the given time in each run with 7. */
  private static Summary summary(int valueBytes, double... msWithSeven) {
    Load load = new ClosedLoad(64, 64);
    Scenario seven = SweepSamples.writes(7, load, valueBytes);
    ResultSamples samples =
        new ResultSamples().environment(ResultSamples.withMemberCpus(SizeSamples.QUOTA));
    samples.row(SweepSamples.writes(3, load, valueBytes), msWithSeven.length, 20);
    samples.row(
        seven,
        IntStream.range(0, msWithSeven.length)
            .mapToObj(i -> samples.run(seven, i + 1, msWithSeven[i], 0))
            .toList());
    return Summary.of(samples.build());
  }
}
