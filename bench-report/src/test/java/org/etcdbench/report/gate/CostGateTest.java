package org.etcdbench.report.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.metric.CostSamples;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CostGateTest {
  private static final GateRules RULES =
      new GateRules(GateRules.DEFAULT_METRICS, Tolerances.parse(List.of()), 0.001);
  private static final BenchResult OLD = CostSamples.USUAL.result(1);

  private static GateReport judge(CostSamples build) {
    return new Gate(OLD, build.result(2), RULES, List.of()).judge();
  }

  private static List<GatedFigure> figures(GateReport report, Metric metric) {
    return report.figures().stream()
        .filter(figure -> figure.candidate().difference().metric().equals(metric))
        .toList();
  }

  @Test
  void fasterWritesDoNotLookLikeMoreMemoryInWritesOrInLaterReads() {
    assertThat(figures(judge(new CostSamples(1, 1, 0.5, 1)), Metrics.MEMORY_RESIDENT))
        .hasSize(2)
        .allSatisfy(
            figure -> assertThat(figure.candidate().estimate().ratio()).isCloseTo(1, within(0.01)));
  }

  @Test
  void slowerWritesDoNotHideMoreMemoryInWritesOrInLaterReads() {
    assertThat(figures(judge(new CostSamples(1, 1.2, 2, 1)), Metrics.MEMORY_RESIDENT))
        .hasSize(2)
        .allSatisfy(
            figure ->
                assertThat(figure.candidate().estimate().ratio()).isCloseTo(1.2, within(0.01)))
        .allMatch(figure -> figure.verdict() == GateVerdict.REGRESSION);
  }

  @Test
  void explainsResidentMemoryByTheHeapAndNotByItself() {
    assertThat(judge(new CostSamples(1, 2, 1, 1)).explanations().get(0).changes())
        .extracting(GateExplanation.Change::name)
        .containsExactly("heap");
  }

  @Test
  void compareHasTheSameEstimateOfACostAsTheGate() {
    CostSamples build = new CostSamples(1.3, 1, 1, 1);
    Difference compared =
        Difference.of(
            Metrics.CPU, OLD.scenarios().get(0), build.result(2).scenarios().get(0), false);

    assertThat(compared.estimate())
        .contains(figures(judge(build), Metrics.CPU).get(0).candidate().estimate());
  }

  @Test
  void namesASlowerDiskEvenIfTheSlowdownIsInconclusive() {
    GateReport report = nightly(List.of(OLD), new CostSamples(1, 1, 1.3, 8).result(2));

    assertThat(report.verdict()).isEqualTo(GateVerdict.INCONCLUSIVE);
    assertThat(report.explanations())
        .extracting(one -> one.row().label(), GateExplanation::cause)
        .containsExactly(tuple("put leader 1/1", GateExplanation.Cause.DISK));
  }

  @ParameterizedTest
  @CsvSource({"1, 0, false", "2, 0.3, false", "21, 6, true", "60, 11.2, true"})
  void namesSlowerSyncsOnlyIfTheyAreLargeEnoughForTheSlowdown(
      double syncFactor, double explainedMs, boolean named) {
    GateExplanation explanation = judge(new CostSamples(1, 1, 8, syncFactor)).explanations().get(0);
    GateExplanation.Rise rise = Objects.requireNonNull(explanation.rise());

    assertThat(rise.totalMs()).isCloseTo(7 * 1.6, withinPercentage(5));
    assertThat(rise.explainedMs()).isCloseTo(explainedMs, within(0.01 + 0.05 * explainedMs));
    assertThat(ExplanationText.of(explanation).contains("WAL sync")).isEqualTo(named);
  }

  @Test
  void unobservedMembersAreNotRuledOutAsTheCause() {
    GateReport report =
        new Gate(CostSamples.unobserved(), new CostSamples(1, 1, 8, 1).result(2), RULES, List.of())
            .judge();

    assertThat(report.explanations()).isNotEmpty().noneMatch(ExplanationText::informs);
  }

  @Test
  void doesNotExplainAnInconclusiveSlowdownWithoutACause() {
    assertThat(nightly(List.of(OLD), new CostSamples(1.3, 1, 1.3, 1).result(2)).explanations())
        .isEmpty();
  }

  @Test
  void aCostThatTooFewNightsHaveIsSkippedAndDoesNotBlindTheGate() {
    List<BenchResult> nights =
        Stream.concat(Stream.generate(CostSamples::unobserved).limit(4), Stream.of(OLD)).toList();

    GateReport report = nightly(nights, CostSamples.USUAL.result(2));

    assertThat(report.advice()).isEmpty();
    assertThat(report.errors())
        .allSatisfy(
            test ->
                assertThat(test.row().skipped())
                    .containsExactly(Metrics.CPU, Metrics.MEMORY_RESIDENT));
  }

  @Test
  void oneVerySlowNightDoesNotPutTheMemoryOfTheOthersOutOfReach() {
    List<BenchResult> nights =
        IntStream.range(0, 6)
            .mapToObj(night -> new CostSamples(1, 1, night == 2 ? 50 : 1, 1).result(night))
            .toList();

    assertThat(figures(nightly(nights, CostSamples.USUAL.result(9)), Metrics.MEMORY_RESIDENT))
        .extracting(figure -> figure.candidate().difference().other())
        .first(InstanceOfAssertFactories.DOUBLE)
        .isCloseTo(9e7, withinPercentage(2));
  }

  @Test
  void findsAQuarterMoreMemoryAtNightAlthoughTheOrderOfTestsChangesItMore() {
    List<BenchResult> nights = IntStream.range(0, 6).mapToObj(CostSamples.USUAL::result).toList();

    assertThat(
            figures(
                nightly(nights, new CostSamples(1, 1.25, 1, 1).result(9)), Metrics.MEMORY_RESIDENT))
        .extracting(GatedFigure::verdict)
        .containsExactly(GateVerdict.REGRESSION, GateVerdict.REGRESSION);
    assertThat(figures(nightly(nights, CostSamples.USUAL.result(9)), Metrics.MEMORY_RESIDENT))
        .extracting(GatedFigure::verdict)
        .containsExactly(GateVerdict.PASS, GateVerdict.PASS);
  }

  /** Gives the results the IDs and start times of successive nights. */
  private static GateReport nightly(List<BenchResult> before, BenchResult now) {
    List<BenchResult> nights =
        IntStream.range(0, before.size()).mapToObj(i -> night(before.get(i), i)).toList();
    return new ResultGate(
            GateBaseline.of(nights.toArray(BenchResult[]::new)),
            night(now, before.size()),
            RULES,
            StartSpreads.MEASURED,
            List.of())
        .judge();
  }

  private static BenchResult night(BenchResult result, int night) {
    Duration later = Duration.ofDays(night);
    return RecordBuilder.copyOf(result)
        .with(BenchResult::id, "night-" + night)
        .with(BenchResult::startedAt, result.startedAt().plus(later))
        .with(BenchResult::endedAt, result.endedAt().plus(later))
        .build();
  }

  @Test
  void aFailureAndItsReasonsComeBeforeTheThroughput() throws IOException {
    List<BenchResult> pair = List.of(OLD, night(new CostSamples(1, 2, 1, 1).result(2), 0));
    GateReport report = new Gate(pair.get(0), pair.get(1), RULES, List.of()).judge();
    Summary summary = Summary.of(Comparison.by(new ComparedKey.OfResult(), pair), pair);
    StringBuilder text = new StringBuilder();

    GateAnswer answer = new GateAnswer(report, Targets.NONE, false);
    TerminalWriter.USUAL.writeSummary(
        new InterleavedView(summary, Optional.of(answer), true).document(), text);

    assertThat(text).containsSubsequence("REGRESSION", "memory.resident", "heap", "requests/s");
    assertThat(text.toString().lines()).allMatch(line -> line.length() <= 80);
  }
}
