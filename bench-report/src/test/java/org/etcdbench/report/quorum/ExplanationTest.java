package org.etcdbench.report.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.scaleout.WriteSamples;
import org.etcdbench.report.summary.IdenticalMembers;
import org.etcdbench.report.summary.Summary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExplanationTest {
  private static final Load ONE = new ClosedLoad(1, 1);

  private static Explanation of(BenchResult result) {
    return Explanation.of(Comparison.by(ScenarioKey.MEMBERS, result));
  }

  private static WriteSamples slowSyncs() {
    return new WriteSamples().row(ONE, 4, 3, 3, 3).row(ONE, 31, 3, 3, 3, 28, 28, 28, 28);
  }

  private static BenchResult slowMajority() {
    return slowSyncs().slowedOnPurpose().build();
  }

  @Test
  void attributesASlowMajorityToItsDisksAndNotToTheMemberCount() {
    Explanation explanation = of(slowMajority());
    LatencySplit split = explanation.sizes().get(1).split().orElseThrow();

    assertThat(explanation.answer().get(0))
        .matches(
            "With 7 members, writes wait for a quorum of 4, but only 3 members have fast disks\\. m4, m5, m6 and m7 take 28 ms to sync, against 3\\.0 ms\\. Every client .* With equal disks, expect about 4\\.[01] ms .*");
    assertThat(split.disksMs()).isCloseTo(25, within(1e-6));
    assertThat(split.networkMs().orElseThrow()).isCloseTo(0, within(1e-6));
    // four followers at a quarter of 0.1 ms each, on two CPUs
    assertThat(split.memberCountMs()).isCloseTo(0.05, within(1e-6));
    assertThat(split.memberCountMs() + split.disksMs() + split.unexplainedMs())
        .isCloseTo(split.toMs() - split.fromMs(), within(1e-6));
  }

  @Test
  void callsNoMemberSlowIfAllShareOneDiskAndNoneWasSlowedOnPurpose() {
    BenchResult result = slowSyncs().build();

    Explanation explanation =
        IdenticalMembers.explanation(List.of(result), Comparison.by(ScenarioKey.MEMBERS, result));

    assertThat(explanation.sizes()).hasSize(2).allMatch(size -> size.test().slow().isEmpty());
    assertThat(explanation.answer()).isEmpty();
    assertThat(Summary.of(result).explanation()).isEmpty();
  }

  @Test
  void expectsOnlyTheModeledWaitFromEqualDisksWithoutAFasterClusterToStartFrom() {
    Explanation explanation = of(new WriteSamples().row(ONE, 35, 3, 3, 3, 28, 28, 28, 28).build());

    assertThat(explanation.answer().get(0)).endsWith(" 3.2 ms.");
  }

  @Test
  void attributesDistantMembersToTheNetwork() {
    Map<String, Double> far = Map.of("m4", 20.2, "m5", 20.2, "m6", 20.2, "m7", 20.2);
    Explanation explanation =
        of(new WriteSamples().row(ONE, 4, 3, 3, 3).row(ONE, 24, far, 3, 3, 3, 3, 3, 3, 3).build());

    assertThat(explanation.answer().get(0))
        .contains("only 3 members are close together", "to m4, m5, m6 and m7 takes 20 ms");
    assertThat(explanation.answer().get(1)).contains("disks 0.0, network +20.0");
  }

  @Test
  void warnsOfASlowMinorityWithoutBlamingIt() {
    Explanation explanation = of(new WriteSamples().row(ONE, 4, 3, 3, 3, 28, 28).build());

    assertThat(explanation.answer()).isEmpty();
    assertThat(explanation.risk().orElseThrow())
        .contains("m4 and m5 take 28 ms to sync", "Every client")
        .containsPattern("about 29 ms if a fast member fails");
  }

  @Test
  void leavesASlowdownOfEqualMembersUnexplained() {
    Explanation explanation =
        of(new WriteSamples().row(ONE, 4, 3, 3, 3).row(ONE, 30, 3, 3, 3, 3, 3, 3, 3).build());

    assertThat(explanation.answer()).isEmpty();
    assertThat(explanation.risk()).isEmpty();
    assertThat(explanation.sizes().get(1).split().orElseThrow().unexplainedMs())
        .isCloseTo(26, withinPercentage(5));
  }

  @Test
  void doubtsOnlyASlowdownFarBeyondTheMemberCountWhenThereAreNoMetrics() {
    assertThat(
            of(new ResultSamples()
                    .row(ResultSamples.put(3), 3, 4)
                    .row(ResultSamples.put(7), 3, 32)
                    .build())
                .answer())
        .singleElement()
        .asString()
        .contains("8.2 times", "etcd_disk_wal_fsync_duration_seconds");
    assertThat(
            of(new ResultSamples()
                    .row(ResultSamples.put(3), 3, 4)
                    .row(ResultSamples.put(7), 3, 12)
                    .build())
                .answer())
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"summary", "text", "md", "html"})
  void isPartOfEveryFormatForPeople(String format) throws IOException {
    StringBuilder text = new StringBuilder();

    ReportFormats.byName(format).write(slowMajority(), text);

    assertThat(text.toString().replaceAll("\\s+", " ")).contains("only 3 members have fast disks");
  }

  @Test
  void drawsTheQuorumLineAfterTheMemberThatCompletesIt() throws IOException {
    StringBuilder page = new StringBuilder();

    ReportFormats.byName("html").write(slowMajority(), page);

    assertThat(page.toString()).contains("After m4: quorum of 4.");
  }

  @Test
  void estimatesCausesBetweenResultsOfEqualMembers() {
    List<BenchResult> results =
        List.of(
            new WriteSamples().row(ONE, 4, 3, 3, 3).build(),
            new WriteSamples().row(ONE, 7, 3, 3, 3, 3, 3).build());
    Comparison sizes = Comparison.by(new ComparedKey.OfScenario(ScenarioKey.MEMBERS), results);

    assertThat(Summary.of(sizes, results).explanation())
        .singleElement()
        .asString()
        .contains("disks 0.0");
  }

  @Test
  void namesASlowLeaderBetweenResultsOfTheSameSize() {
    List<BenchResult> results =
        List.of(
            new WriteSamples().row(ONE, 4, 3, 3, 28).build(),
            new WriteSamples().row(ONE, 30, 28, 3, 3).build());

    assertThat(Explanation.of(Comparison.by(new ComparedKey.OfResult(), results)).answer())
        .singleElement()
        .asString()
        .contains("m1 takes 28 ms");
  }
}
