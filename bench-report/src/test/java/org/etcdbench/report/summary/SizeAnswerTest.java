package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.format.Resources;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.BenjaminiHochberg;
import org.etcdbench.report.view.SummaryView;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the summary of a cluster size comparison on one small machine. */
class SizeAnswerTest {
  private static final BenchResult UNDER_QUOTA = SizeSamples.of(SizeSamples.QUOTA, 5);
  private static final MemberCpus WITHOUT_METHOD = new MemberCpus(0.2, "by a control group", null);

  @Test
  void theHeadlineHasWritesToTheLeaderThenEachOperationOnAllMembers() {
    Headline headline = Summary.of(UNDER_QUOTA).headline();

    assertThat(headline.heading()).contains("256-byte");
    assertThat(headline.lines().stream().mapToDouble(line -> line.change().ratio()).toArray())
        .containsExactly(new double[] {0.6, 0.8, 1, 2.5}, within(0.03));
    assertThat(headline.lines()).extracting(Headline.Line::label).doesNotHaveDuplicates();
  }

  @Test
  void keyFiguresAreTheQuotientsOfTheTableWithItsIntervals() {
    List<KeyFigure> figures = KeyFigure.of(UNDER_QUOTA);
    TestRow writes = Summary.of(UNDER_QUOTA).tests().get(2);
    Figures seven = writes.of("7").orElseThrow();
    Change change = seven.throughput();

    assertThat(figures)
        .extracting(KeyFigure::name)
        .containsExactly(
            "Writes to the leader, 7 vs 3",
            "Writes, 7 vs 3",
            "Linearizable reads, 7 vs 3",
            "Serializable reads, 7 vs 3");
    assertThat(figures.get(1).estimate())
        .isEqualTo(change.ratio())
        .isEqualTo(seven.perSec() / writes.of("3").orElseThrow().perSec());
    assertThat(figures.get(1).spread().orElseThrow().degreesOfFreedom()).isEqualTo(4);
    assertThat(figures.get(1).halfWidthPct())
        .hasValueCloseTo(50 * (change.high() - change.low()) / change.ratio(), within(1e-9));
  }

  @Test
  void theThroughputOfThroughputTestsIsAdjustedOnlyAmongThoseTests() {
    Comparison comparison = Comparison.by(ScenarioKey.MEMBERS, UNDER_QUOTA);
    Differences differences = Differences.of(comparison);
    List<Difference> planned =
        comparison.groups().stream()
            .map(group -> group.rows().get(1))
            .filter(row -> row.result().scenario().saturates())
            .map(row -> differences.of(row, Metrics.QPS).orElseThrow())
            .toList();
    double[] p = planned.stream().mapToDouble(one -> one.estimate().orElseThrow().p()).toArray();

    assertThat(planned.stream().mapToDouble(Difference::adjustedP).toArray())
        .hasSize(4)
        .containsExactly(BenjaminiHochberg.adjusted(p));
  }

  @Test
  void aSingleRunHasNoIntervalAndClaimsNoDifference() {
    BenchResult result = SizeSamples.of(SizeSamples.QUOTA, 1);

    assertThat(KeyFigure.of(result)).hasSize(4).allMatch(figure -> figure.halfWidthPct().isEmpty());
    assertThat(Summary.of(result).answer())
        .contains("(one run; may be noise)")
        .doesNotContain("lower", "higher");
  }

  @Test
  void theTableSeparatesTestsWithAQuotaFromTheOthers() throws IOException {
    Resources.assertIsGolden(terminal(Summary.of(UNDER_QUOTA)), "quota-summary.txt");
    assertThat(write("html")).containsSubsequence("100 clients, 0.1 CPU", "1 client, no CPU quota");
  }

  @Test
  void membersThatQueueForCpusHaveAMarkedChange() {
    Figures seven = Summary.of(UNDER_QUOTA).tests().get(0).of("7").orElseThrow();

    assertThat(seven.meanMs()).isCloseTo(4, within(0.1));
    assertThat(seven.latency().ratio()).isCloseTo(2, within(0.05));
    assertThat(Summary.of(UNDER_QUOTA).tests().get(0).marks()).containsExactly(Mark.SHARED_CPUS);
  }

  @Test
  void oneClientRowsOfOlderResultsAreThrottledAndStayOutOfTheHeadline() {
    Summary summary = Summary.of(SizeSamples.of(WITHOUT_METHOD, 3));

    assertThat(summary.tests()).allMatch(test -> test.marks().equals(Set.of(Mark.THROTTLED)));
    assertThat(summary.headline().heading()).contains("100 clients");
  }

  @ParameterizedTest
  @ValueSource(strings = {"summary", "text", "md", "html"})
  void theDefaultQuotaIsNotReportedAsABottleneck(String format) throws IOException {
    assertThat(write(format))
        .contains("quota")
        .doesNotContain("Bottleneck: leader CPU", "bottleneck: leader CPU", "evidence");
    assertThat(Summary.of(UNDER_QUOTA).bottleneck()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "text | 100 clients (latency throttled)",
        "md | 100 clients (latency throttled)",
        "html | 100 clients (latency throttled)",
        "csv | ,true",
        "json | \"latency_throttled\" : true",
        "junit | latency_throttled",
        "jmh | latency.throttled",
        "benchmark-action-smaller | latency throttled by a CPU quota",
        "perfdash | latency_throttled"
      })
  void throttledLatencyIsLabeled(String format, String label) throws IOException {
    assertThat(write(format).replace("\": ", "\" : ").replace("\\", "")).contains(label);
  }

  @Test
  void aThrottledTestCanMeetATargetButNotMissIt() throws IOException {
    Summary summary =
        Summary.of(
            UNDER_QUOTA,
            Stream.of("put.mean<10ms", "put.mean<3ms", "put.qps>100000", "put.mean<1s")
                .map(Slo::parse)
                .toList());

    assertThat(summary.objectives())
        .extracting(target -> target.outcomes().get(1))
        .extracting(Objective.Outcome::verdict, Objective.Outcome::skipped)
        .containsExactly(
            tuple(Objective.Verdict.UNKNOWN, 2),
            tuple(Objective.Verdict.MISSED, 2),
            tuple(Objective.Verdict.MISSED, 2),
            tuple(Objective.Verdict.MET, 0));
    assertThat(summary.objectives().get(0).outcomes().get(1).skippedTests())
        .containsExactly(
            "writes to the leader at 100 clients", "writes over all members at 100 clients");
    assertThat(terminal(summary)).contains("member-cpus=shared");
  }

  @Test
  void aThrottledTestDecidesALatencyTargetOnlyIfTheLimitWasRequested() {
    MemberCpus requested =
        new MemberCpus(0.2, "by a control group", MemberCpus.Method.REQUESTED_QUOTA);

    assertThat(verdict(SizeSamples.of(WITHOUT_METHOD, 2), "put.mean<10ms"))
        .isEqualTo(Objective.Verdict.UNKNOWN);
    assertThat(verdict(SizeSamples.of(requested, 2), "put.mean<10ms"))
        .isEqualTo(Objective.Verdict.MISSED);
  }

  @Test
  void aThroughputThatOnlyTheQuotaMissesIsUnknown() {
    BenchResult allThrottled = SizeSamples.of(WITHOUT_METHOD, 2);

    assertThat(verdict(allThrottled, "put.qps>100000")).isEqualTo(Objective.Verdict.UNKNOWN);
    assertThat(verdict(allThrottled, "put.qps>100")).isEqualTo(Objective.Verdict.MET);
  }

  @Test
  void theSlowestRequestCanMeetATargetWhosePercentileHasTooFewRequests() {
    // printing p99.9 needs 10,000 requests; 3,000 give an upper bound, but 1,500 do not
    assertThat(verdict(SizeSamples.of(SizeSamples.QUOTA, 2), "put.p99.9<1s"))
        .isEqualTo(Objective.Verdict.MET);
    assertThat(verdict(SizeSamples.of(SizeSamples.QUOTA, 1), "put.p99.9<1s"))
        .isEqualTo(Objective.Verdict.UNKNOWN);
  }

  @Test
  void aLowerBoundCanMissATargetWhosePercentileHasTooFewRequests() {
    assertThat(verdict(SizeSamples.of(SizeSamples.QUOTA, 2), "put.p99.9<5ms"))
        .isEqualTo(Objective.Verdict.MISSED);
  }

  @Test
  void withoutLimitsTheHeadlineIsALabeledEstimateFromTheBusiestMember() {
    BenchResult result = SizeSamples.of(SizeSamples.UNAVAILABLE, 5);
    Summary summary = Summary.of(result);
    KeyFigure writes = KeyFigure.of(result).get(1);

    assertThat(writes.estimate()).isCloseTo(0.8 * 2, within(0.05));
    assertThat(writes.halfWidthPct().orElseThrow())
        .isBetween(writes.modelErrorPct(), writes.modelErrorPct() + 2);
    assertThat(summary.headline().heading()).contains("estimate");
    assertThat(summary.headline().lines().get(1).change().ratio()).isEqualTo(writes.estimate());
    assertThat(summary.tests().get(2).of("7").orElseThrow().throughput().ratio())
        .isCloseTo(0.8, within(0.03));
    assertThat(summary.tests().get(2).marks()).containsExactly(Mark.SHARED_CPUS);
  }

  @Test
  void serializableReadsAreEstimatedToScaleWithTheMembersThatServeThem() {
    KeyFigure reads = KeyFigure.of(SizeSamples.of(SizeSamples.UNAVAILABLE, 5)).get(3);

    assertThat(reads.name()).startsWith("Serializable reads");
    assertThat(reads.estimate()).isCloseTo(7.0 / 3, within(1e-9));
  }

  @Test
  void cpusThatAreSharedOnRequestAlsoGetAnEstimateAboveTheMeasurements() throws IOException {
    Summary summary = Summary.of(SizeSamples.of(MemberCpus.SHARED_ON_REQUEST, 5));

    assertThat(summary.headline().changes())
        .hasSize(4)
        .allMatch(change -> change.basis() == HeadlineChange.Basis.ESTIMATED);
    Resources.assertIsGolden(terminal(summary), "estimate-summary.txt");
  }

  @Test
  void threeSizesHaveALineEachAndKeepAllRowsOfTheTable() throws IOException {
    Summary summary = Summary.of(SizeSamples.of(SizeSamples.QUOTA, 5, List.of(3, 5, 7)));
    String text = terminal(summary);

    assertThat(summary.headline().lines())
        .extracting(Headline.Line::label)
        .hasSize(8)
        .startsWith("Writes to the leader (5)", "Writes to the leader (7)");
    assertThat(text)
        .contains("2 failures with 5 and 3 with 7, instead of 1.")
        .doesNotContain("more row");
    assertThat(text.lines()).allMatch(line -> line.length() <= 80);
  }

  private static Objective.Verdict verdict(BenchResult result, String target) {
    return Summary.of(result, List.of(Slo.parse(target)))
        .objectives()
        .get(0)
        .outcomes()
        .get(1)
        .verdict();
  }

  private static String terminal(Summary summary) throws IOException {
    StringBuilder text = new StringBuilder();
    TerminalWriter.USUAL.writeSummary(SummaryView.of(summary), text);
    return text.toString();
  }

  private static String write(String format) throws IOException {
    StringBuilder text = new StringBuilder();
    ReportFormats.byName(format).write(UNDER_QUOTA, text);
    return text.toString();
  }
}
