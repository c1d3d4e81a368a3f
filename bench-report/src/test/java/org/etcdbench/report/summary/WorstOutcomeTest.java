package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.result.ResultSamples.put;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** In each case, writes stay as they were, and would lead the answer. */
class WorstOutcomeTest {
  private static final int RUNS = 5;
  private static final String READS = "linearizable reads";

  private static Scenario reads(int members) {
    return ResultSamples.range(members, Consistency.LINEARIZABLE);
  }

  private static ResultSamples threeMembers() {
    return new ResultSamples().row(put(3), RUNS, 2).row(reads(3), RUNS, 4);
  }

  private static Headline growth(double readsMs, Finding... findings) {
    return Summary.of(
            threeMembers().row(put(5), RUNS, 2).row(reads(5), RUNS, readsMs, findings).build())
        .headline();
  }

  private static String firstSentence(Headline headline) {
    return headline.conclusion().split("\\. ", -1)[0];
  }

  @ParameterizedTest
  @EnumSource(names = {"OVERLOADED", "PROBE_LATENCY", "ERRORS", "NO_ANSWER", "MEMBER_LOST"})
  void aTestThatHarmedItsClientsLeadsWithBothLatencies(Code code) {
    Headline headline = growth(6, new Finding(code, "trouble"));

    assertThat(firstSentence(headline))
        .containsPattern(READS + ".* [56]\\.\\d ms instead of [34]\\.\\d")
        .doesNotContain("writes");
    assertThat(headline.lines().get(0).change().kind()).isEqualTo(Change.Kind.WORSE);
  }

  @Test
  void onlyAnOverloadKeepsItsChange() {
    assertThat(growth(6, new Finding(Code.OVERLOADED, "late")).changes()).hasSize(2);
    assertThat(growth(6, new Finding(Code.ERRORS, "failed")).changes()).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(names = {"GENERATOR_LIMITED", "LITTLES_LAW", "INTERRUPTED"})
  void aFaultOfTheMeasurementIsNoNewsAboutTheCluster(Code code) {
    assertThat(growth(80, new Finding(code, "spoiled")).conclusion()).doesNotContain(READS);
  }

  @Test
  void aLeaderChangeLeadsOnlyIfItsTestWasMuchSlower() {
    Finding election = new Finding(Code.LEADER_CHANGED, "m2");

    assertThat(firstSentence(growth(80, election))).contains(READS);
    assertThat(growth(5, election).conclusion()).doesNotContain(READS);
  }

  @Test
  void aValidTestLeadsOnlyIfItIsMuchWorse() {
    assertThat(firstSentence(growth(80))).contains(READS).doesNotContain("writes");
    assertThat(firstSentence(growth(6))).containsSubsequence("writes", READS);
  }

  @Test
  void aCalmSizeDoesNotLeadAMuchWorseOne() {
    BenchResult sizes =
        new ResultSamples().row(put(3), RUNS, 2).row(put(5), RUNS, 2).row(put(7), RUNS, 40).build();

    assertThat(Summary.of(sizes).headline().conclusion()).startsWith("With 7 members");
  }

  /** One client becomes 20 times slower, and 100 clients by this factor. */
  private static Headline withSlowSingleClient(double factor) {
    ResultSamples samples = new ResultSamples();
    for (int members : List.of(3, 5)) {
      Scenario single = put(members);
      samples.row(single, RUNS, members == 3 ? 2 : 40);
      samples.row(
          single.with(new ClosedLoad(100, 100), single.warmup(), single.measurement()),
          RUNS,
          members == 3 ? 50 : 50 * factor);
    }
    return Summary.of(samples.build()).headline();
  }

  @Test
  void aLargeLossOfAKeyFigureKeepsTheLead() {
    assertThat(firstSentence(withSlowSingleClient(4))).contains("75% fewer", "100 clients");
  }

  @Test
  void aMuchWorseTestLeadsAlthoughItIsNoKeyFigure() {
    Headline headline = withSlowSingleClient(1);

    assertThat(firstSentence(headline)).containsSubsequence("95% lower", "1 client");
    assertThat(headline.changes()).anyMatch(change -> change.ratio() < 0.06);
  }

  @Test
  void aComparisonOfTwoResultsBeginsWithTheMuchWorseTest() {
    List<BenchResult> both =
        List.of(
            threeMembers().build(),
            new ResultSamples().row(put(3), RUNS, 2).row(reads(3), RUNS, 80).build());

    assertThat(Summary.of(Comparison.by(new ComparedKey.OfResult(), both), both).answer())
        .containsPattern("^[^.]*" + READS + "[^.]* 95% lower");
  }

  @Test
  void aTestWithoutDataHasNotRecovered() {
    BenchResult sizes =
        new ResultSamples()
            .row(put(3), RUNS, 2, new Finding(Code.OVERLOADED, "late"))
            .row(put(5), List.of())
            .build();

    assertThat(Summary.of(sizes).headline().isEmpty()).isTrue();
  }
}
