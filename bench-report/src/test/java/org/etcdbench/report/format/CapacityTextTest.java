package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.report.summary.CapacitySamples.result;
import static org.etcdbench.report.summary.CapacitySamples.search;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.capacity.CapacityAnswer;
import org.etcdbench.report.capacity.CapacityAnswer.Standing;
import org.etcdbench.report.capacity.CapacityChange;
import org.etcdbench.report.capacity.CapacityJson;
import org.etcdbench.report.capacity.CapacityView;
import org.etcdbench.report.summary.CapacitySamples;
import org.etcdbench.report.summary.ResultCommand;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapacityTextTest {
  @Test
  void givesTheEstimateItsIntervalAndAPlanningRateAndThenTheTrialsByRate() throws IOException {
    StringBuilder out = new StringBuilder();

    TerminalWriter.USUAL.writeSummary(
        CapacityView.of(result(CapacitySamples.fitted()), ResultCommand::text), out);

    assertThat(out.toString().replaceAll("\\s+", " "))
        .containsSubsequence(
            "PRELIMINARY 3 members can sustain about 5,300 writes/s to the leader with 256 B values and p99 < 20 ms (90% interval: 4,750 to 5,900). Plan for up to 3,800/s.",
            "4,700/s passed for 40 s with a p99 of 15.8 ms, which is too short",
            "Steal time varied from 0% to 12%",
            "40 s passed",
            "10 s ignored (generator)",
            "10 s passed",
            "10 s failed");
  }

  @Test
  void eachRowNamesTheOperationOfItsFiguresAndMarksTheGeneratorsDelay() throws IOException {
    StringBuilder out = new StringBuilder();

    new TerminalWriter(160, false)
        .writeFull(CapacityView.of(result(CapacitySamples.watched()), ResultCommand::text), out);

    assertThat(out.toString().replaceAll("\\s+", " "))
        .contains("5,000 put 6.0 15.8 0.10%", "5,800 watch 190 (g) 310 69%");
  }

  @Test
  void namesTheRangeOfTheMachinesSpeedOnlyIfItVaried() {
    assertThat(
            CapacityAnswer.of(result(CapacitySamples.drifting(8000.0, 12_000.0))).get(0).remarks())
        .anyMatch(remark -> remark.contains("80% to 120%"));
    assertThat(CapacityAnswer.of(result(CapacitySamples.drifting(8000.0, 8100.0))).get(0).remarks())
        .noneMatch(remark -> remark.contains("speed"));
  }

  @Test
  void anOlderResultGetsItsEstimateFromThePassingAndFailingRates() throws IOException {
    StringBuilder out = new StringBuilder();

    TerminalWriter.USUAL.writeSummary(
        CapacityView.of(result(search(3, 4200, 4600, 600)), ResultCommand::text), out);

    assertThat(out.toString().replaceAll("\\s+", " "))
        .containsSubsequence(
            "RESULT 3 members can sustain about 4,400 writes/s",
            "4,200 to 4,600). Plan for up to 3,300/s.",
            "4,200/s passed for 10 min with a p99 of 15.8 ms.",
            "After the overload at 4,600/s, latency recovered in 4 s.",
            "4,600 19.7 61.0 71% 6 s failed (overloaded)");
  }

  @Test
  void theJUnitReportHasOneCaseForEachSearchRatherThanEachRate() throws IOException {
    StringBuilder out = new StringBuilder();

    ReportFormats.byName("junit").write(result(CapacitySamples.fitted()), out);

    assertThat(out.toString()).contains("tests=\"1\"", "writes to the leader, members=3", "3,800");
  }

  @Test
  void theMarkdownReportGivesOnlyTheAnswerOfTheSearch() throws IOException {
    StringBuilder out = new StringBuilder();

    ReportFormats.byName("markdown").write(result(CapacitySamples.fitted()), out);

    assertThat(out.toString())
        .contains("Plan for up to 3,800/s")
        .doesNotContain("a reliable result needs");
  }

  @Test
  void aTargetBelowTheMedianAtTheLowestRateIsCalledTooTightRatherThanAnOverload() {
    CapacityResult none = CapacitySamples.noneHolds(3, 15);
    CapacityResult tight =
        new CapacityResult(
            none.scenario(),
            1,
            List.of(Slo.parse("p99<1ms")),
            null,
            null,
            15.0,
            false,
            none.end(),
            "",
            none.trials(),
            null);

    assertThat(CapacityAnswer.of(result(tight)).get(0).remarks())
        .containsExactly("Even the median latency at that rate was 19.7 ms, so relax the target.");
  }

  @Test
  void jsonHasTheFiguresOfTheHeadline() throws IOException {
    StringBuilder out = new StringBuilder();

    CapacityJson.write(result(CapacitySamples.fitted()), out);

    JsonNode answer = new ObjectMapper().readTree(out.toString()).at("/capacities/0");
    assertThat(
            Stream.of("estimate", "low", "high", "planning")
                .map(name -> answer.get(name + "_per_sec").asDouble()))
        .containsExactly(5300.0, 4750.0, 5900.0, 3800.0);
    assertThat(answer.at("/searches/0/trials/2/excluded").asText()).isEqualTo("generator");
  }

  @Test
  void theFullReportAddsLateEpisodesAndWhyEachRateWasTried() throws IOException {
    StringBuilder out = new StringBuilder();
    new TerminalWriter(160, false)
        .writeFull(CapacityView.of(result(search(3, 4200, 4600, 600)), ResultCommand::text), out);

    assertThat(out.toString())
        .containsPattern(
            "4,600 +19\\.7 +61\\.0 +71% +1 +6 s +failed \\(overloaded\\) +because all lower rates");
  }

  @Test
  void doesNotCallAnOpenQuestionAnAnswer() {
    assertThat(standing(search(3, 1500, 5100, 600))).isEqualTo(Standing.UNDECIDED);
    assertThat(standing(search(3, 4200, 4600, 40))).isEqualTo(Standing.PRELIMINARY);
  }

  @Test
  void anUndecidedSearchStatesItsRangeAndPlanningRateInOneSentence() {
    CapacityAnswer answer = CapacityAnswer.of(result(search(3, 780, 2400, 40))).get(0);

    assertThat(answer.sentence())
        .containsSubsequence("780", "2,400", "256 B", "20 ms", "620/s.")
        .doesNotContain(". ", "1,370");
  }

  @Test
  void anEstimateWithoutAPassingRateHasNoPlanningRate() {
    CapacityResult none = CapacitySamples.noneHolds(3, 900);
    CapacityResult fitted =
        new CapacityResult(
            none.scenario(),
            1,
            none.targets(),
            null,
            null,
            900.0,
            false,
            none.end(),
            "",
            none.trials(),
            new CapacityEstimate(500, 400, 700));

    assertThat(CapacityAnswer.of(result(fitted)).get(0).sentence())
        .containsSubsequence("400", "700")
        .doesNotContain("plan", "500");
  }

  @ParameterizedTest
  @CsvSource({"p99<100ms, true", "p99<200ms, false", "p90<100ms, false"})
  void aTrialThatPassedAboveItsP99TargetIsExplained(String target, boolean explained) {
    CapacityResult plain = search(3, 4200, 4600, 40);
    CapacityTrial passed =
        new CapacityTrial(
            4200,
            1,
            TrialReason.FIRST,
            TrialVerdict.HOLDS,
            false,
            10,
            0.8,
            1,
            6.0,
            127.0,
            null,
            null,
            null,
            null,
            null,
            null);
    CapacityResult search =
        new CapacityResult(
            plain.scenario(),
            1,
            List.of(Slo.parse(target)),
            null,
            4200.0,
            4600.0,
            false,
            plain.end(),
            "",
            List.of(passed),
            null);

    assertThat(CapacityAnswer.of(result(search)).get(0).remarks())
        .filteredOn(remark -> remark.contains("127 ms") && remark.contains("0.80%"))
        .hasSize(explained ? 1 : 0);
  }

  private static Standing standing(CapacityResult search) {
    return CapacityAnswer.of(result(search)).get(0).standing();
  }

  @Test
  void comparesSizesAndSaysWhereNoDifferenceIsKnown() {
    assertThat(
            CapacityChange.bySize(result(search(3, 4000, 4200, 600), search(7, 2000, 2100, 600))))
        .extracting(CapacityChange::sentence)
        .containsExactly(
            "writes to the leader with 256 B values: 7 members can sustain about 2,050/s, 50% less than 3 members (4,100/s).");
    assertThat(
            CapacityChange.bySize(result(search(3, 4000, 4200, 600), search(7, 4100, 4300, 600))))
        .extracting(CapacityChange::sentence)
        .allMatch(
            sentence ->
                sentence.contains("no measurable difference between 7 members and 3 members"));
  }
}
