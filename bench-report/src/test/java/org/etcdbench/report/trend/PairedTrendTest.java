package org.etcdbench.report.trend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MethodRevisions;
import org.etcdbench.core.result.PairSamples;
import org.etcdbench.core.result.PairSide;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.SetupSamples;
import org.etcdbench.report.format.Resources;
import org.etcdbench.report.gate.Gate;
import org.etcdbench.report.gate.GateRules;
import org.etcdbench.report.gate.GatedFigure;
import org.etcdbench.report.gate.Tolerances;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.trend.TrendAnswer.Badge;
import org.etcdbench.report.write.HtmlWriter;
import org.etcdbench.report.write.TerminalWriter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The trend of builds that were measured together with a reference. */
class PairedTrendTest {

  @Test
  void aStepOfFivePercentGetsItsDateAndCommits() throws IOException {
    Trend trend = trend(new PairSamples().add(16, 1).add(14, 1.05));
    JsonNode change = cpu(trend).at("/changes/0");

    assertThat(trend.regressions()).extracting(TrendSeries::metric).containsExactly(Metrics.CPU);
    assertThat(cpu(trend).get("changes")).hasSize(1);
    assertThat(change.get("id").asText()).isEqualTo("20260117T020001Z-regression-b");
    assertThat(change.get("commits").asText()).isEqualTo("c0de016..c0de017");
    assertThat(change.get("changePct").asDouble()).isCloseTo(5, within(1.0));
    assertThat(change.get("ratioAfter").asDouble()).isCloseTo(1.05, within(0.01));
  }

  @Test
  void theReleasedFieldsStayInTheUnitOfTheMetric() throws IOException {
    JsonNode cpu = cpu(trend(new PairSamples().add(16, 1).add(14, 1.05)));
    JsonNode change = cpu.at("/changes/0");
    JsonNode point = cpu.at("/points/16");

    assertThat(cpu.get("profile").asText()).isEqualTo("regression");
    assertThat(point.get("value").asDouble()).isBetween(5e4, 2e5);
    assertThat(change.get("after").asDouble()).isBetween(5e4, 2e5);
    assertThat(100 * (change.get("after").asDouble() / change.get("before").asDouble() - 1))
        .isCloseTo(change.get("changePct").asDouble(), within(1e-9));
    assertThat(point.get("ratio").asDouble())
        .isStrictlyBetween(point.get("ratioLow").asDouble(), point.get("ratioHigh").asDouble())
        .isCloseTo(
            point.get("value").asDouble() / point.get("referenceValue").asDouble(), within(0.01));
  }

  @Test
  void pairsWithoutARecordedPartnerAreFoundByTheirTimesAndGetDates() throws IOException {
    Trend trend = trend(new PairSamples().unrecorded().add(16, 1).add(14, 1.05));
    JsonNode change = cpu(trend).at("/changes/0");

    assertThat(json(trend).get("pairs").asInt()).isEqualTo(30);
    assertThat(change.has("commits")).isFalse();
    assertThat(change.at("/beganAfter/startedAt").asText()).startsWith("2026-01-16");
    assertThat(change.at("/beganBy/startedAt").asText()).startsWith("2026-01-17");
  }

  @Test
  void theRatiosAndIntervalsAreThoseOfTheGate() {
    PairSamples night = new PairSamples().add(1, 1.05);
    GateRules rules = new GateRules(GateRules.DEFAULT_METRICS, Tolerances.parse(List.of()), 0.001);
    List<GatedFigure> figures =
        new Gate(night.results().get(0), night.results().get(1), rules, List.of())
            .judge()
            .figures();
    List<TrendSeries> series = trend(night).series();

    assertThat(series)
        .extracting(TrendSeries::scenario, TrendSeries::metric)
        .containsExactly(
            tuple(PairSamples.TOGETHER, Metrics.CPU),
            tuple(PairSamples.TOGETHER, Metrics.MEMORY_RESIDENT),
            tuple(PairSamples.IN_TURN, Metrics.LATENCY_P50));
    assertThat(figures).hasSameSizeAs(series);
    for (int i = 0; i < series.size(); i++) {
      RatioEstimate gated = figures.get(i).candidate().estimate();
      PairRatio followed = series.get(i).points().get(0).pair().orElseThrow();

      assertThat(followed.ratio()).isCloseTo(gated.ratio(), within(1e-9));
      assertThat(followed.interval95().orElseThrow().high())
          .isCloseTo(gated.interval95().orElseThrow().high(), within(1e-9));
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.9, 1.1})
  void aNewReferenceIsMarkedAndIsNoChangeOfTheBuild(double referenceCpu) throws IOException {
    Trend trend = trend(new PairSamples().add(12, 1).reference("abcdef1", referenceCpu).add(12, 1));

    assertThat(cpu(trend).get("changes")).isEmpty();
    assertThat(cpu(trend).get("referenceChanges")).hasSize(1);
    assertThat(cpu(trend).at("/referenceChanges/0/index").asInt()).isEqualTo(12);
    assertThat(cpu(trend).at("/referenceChanges/0/gitSha").asText()).isEqualTo("abcdef1");
    assertThat(badges(trend)).containsExactly(referenceCpu < 1 ? Badge.BEHIND : Badge.NOT_WORSE);
  }

  @Test
  void aSecondNightWithANewReferenceAcceptsARegressionAndKeepsItInTheHistory() throws IOException {
    PairSamples nights = new PairSamples().add(10, 1).add(5, 1.1);
    assertThat(trend(nights).regressions()).hasSize(1);

    Trend firstNight = trend(nights.reference(PairSamples.commit(15), 1.1).add(1, 1.1));
    assertThat(firstNight.regressions()).hasSize(1);
    assertThat(badges(firstNight)).containsExactly(Badge.WORSE);

    Trend accepted = trend(nights.add(1, 1.1));

    assertThat(accepted.regressions()).isEmpty();
    assertThat(badges(accepted)).containsExactly(Badge.NOT_WORSE);
    assertThat(cpu(accepted).get("changes")).hasSize(1);
  }

  @Test
  void nightsWithOtherReferencesChangeNothingOnceTheUsualOneReturns() {
    List<ResultSummary> usual = new PairSamples().add(10, 1).add(6, 1.1).summaries();
    PairSamples others = new PairSamples();
    Random random = new Random(180);
    for (int night = 0; night < 16; night++) {
      others.reference("abcdef" + random.nextInt(2), 0.5 + random.nextDouble()).add(1, 1.1);
    }

    for (int history = 0; history < 20; history++) {
      List<ResultSummary> mixed = new ArrayList<>(usual);
      for (int replaced = 0; replaced <= history % 2; replaced++) {
        int side = 2 * random.nextInt(15);
        mixed.set(side, ResultSummary.of(others.results().get(side)));
        mixed.set(side + 1, ResultSummary.of(others.results().get(side + 1)));
      }
      Trend trend = Trend.of(mixed, TrendSettings.defaults());

      assertThat(trend.regressions()).extracting(TrendSeries::metric).containsExactly(Metrics.CPU);
      assertThat(trend.regressions().get(0).latestLevel()).isCloseTo(1.1, within(0.02));
      assertThat(badges(trend)).startsWith(Badge.WORSE);
    }
  }

  @Test
  void aReferenceThatMovesEveryNightIsAlwaysTheLatest() {
    PairSamples nights = new PairSamples();
    for (int night = 0; night < 5; night++) {
      nights.reference(PairSamples.commit(night), 1).add(1, 1);
    }

    assertThat(trend(nights).series()).allMatch(one -> one.countedPoints().equals(List.of(4)));
  }

  @Test
  void anotherMethodDoesNotEndARegressionAgainstTheReference() {
    List<BenchResult> sides = new ArrayList<>(new PairSamples().add(10, 1).add(6, 1.1).results());
    int next = MethodRevisions.KNOWN.latest() + 1;
    sides.subList(26, 32).replaceAll(side -> SetupSamples.measuredBy(next, side));

    Trend trend =
        Trend.of(sides.stream().map(ResultSummary::of).toList(), TrendSettings.defaults());

    assertThat(trend.regressions()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1.1, BEHIND, 1",
    "12, 1.1, BEHIND, 1",
    "12, 1.01, NOT_WORSE, 0",
    "12, 0.9, NOT_WORSE, 0"
  })
  void aBuildThatWasAlwaysBeyondTheLimitIsNoAllClear(
      int nights, double cpu, Badge badge, int behind) throws IOException {
    Trend trend = trend(new PairSamples().add(nights, cpu));

    assertThat(badges(trend)).containsExactly(badge);
    assertThat(json(trend).get("behind").asInt()).isEqualTo(behind);
    assertThat(summary(trend)).startsWith(badge.word());
  }

  @Test
  void aSideWithoutItsPartnerIsLeftOutAndNotPairedWithAnotherNight() {
    for (PairSamples nights : List.of(new PairSamples(), new PairSamples().unrecorded())) {
      List<ResultSummary> results = new ArrayList<>(nights.add(4, 1).summaries());
      // the build of the second night, and the reference of the third
      results.subList(3, 5).clear();
      Pairs pairs = new Pairs(results);

      assertThat(pairs.count()).isEqualTo(2);
      assertThat(pairs.withoutPartner()).containsExactly(results.get(2), results.get(3));
      assertThat(pairs.last(1)).isEqualTo(results.subList(4, 6));
    }
  }

  @Test
  void aHistoryOfOnlyOneSideIsFollowedByItsValues() {
    List<ResultSummary> builds =
        new PairSamples()
            .unrecorded().add(4, 1).summaries().stream()
                .filter(result -> result.id().endsWith("-b"))
                .toList();

    assertThat(Trend.of(builds, TrendSettings.defaults()).series())
        .isNotEmpty()
        .noneMatch(TrendSeries::paired)
        .anyMatch(series -> series.points().size() == 4);
  }

  @Test
  void aThirdSideGetsSeriesOfItsOwn() {
    List<BenchResult> night = new PairSamples().add(1, 1).results();
    BenchResult slow = new PairSamples().add(2, 1.5).results().get(3);
    List<ResultSummary> sides =
        List.of(
            ResultSummary.of(night.get(0)),
            ResultSummary.of(night.get(1)),
            ResultSummary.of(slow.withPair(new PairSide(2, night.get(0).id(), null))));

    assertThat(Trend.of(sides, TrendSettings.defaults()).series())
        .hasSize(6)
        .allMatch(series -> series.paired() && series.points().size() == 1);
  }

  @ParameterizedTest
  @CsvSource({
    "abc1234, , /a, 3.5.16, abc12345, , /b, true",
    "abc1234, , /a, 3.5.16, def1234, , /a, false",
    "abc1234, , /a, 3.5.16, , 77, /a, false",
    ", 77, /a, 3.5.16, , 77, /b, true",
    ", 77, /a, 3.5.16, , 88, /a, false",
    ", , /a, 3.5.16, abc1234, , /a, true",
    ", , /a, 3.5.16, , , /b, false",
    ", , /a, 3.5.30, , , /a, false"
  })
  void aReferenceIsRecognizedByItsCommitOrChecksumAndOnlyThenByItsPath(ArgumentsAccessor row) {
    assertThat(reference("3.5.16", row, 0).sameAs(reference(row.getString(3), row, 4)))
        .isEqualTo(row.getBoolean(7));
  }

  private static ReferenceBuild reference(
      @Nullable String version, ArgumentsAccessor row, int from) {
    return new ReferenceBuild(
        String.valueOf(version),
        Optional.ofNullable(row.getString(from)),
        Optional.ofNullable(row.getString(from + 1)),
        Optional.ofNullable(row.getString(from + 2)));
  }

  @Test
  void otavaGetsOneLineOfRatiosForEachPair() throws IOException {
    OtavaFiles files = new OtavaFiles(trend(new PairSamples().add(3, 2)));
    StringBuilder csv = new StringBuilder();
    files.writeCsv(csv);

    assertThat(csv).hasLineCount(1 + 3);
    assertThat(files.leftOut()).isZero();
    assertThat(csv).contains("_cpu_ratio,").containsPattern("0\\.1\\.0,(1\\.9|2\\.0)");
  }

  @Test
  void theTextAndThePageShowRatiosIntervalsAndTheNewReference() throws IOException {
    Trend trend =
        trend(new PairSamples().add(4, 1.1).reference("abcdef1", 1.1).add(8, 1.1).add(6, 1.155));
    StringBuilder full = new StringBuilder();
    TerminalWriter.USUAL.writeFull(TrendView.of(trend, Skipped.NONE), full);
    StringBuilder page = new StringBuilder();
    HtmlWriter.write(TrendView.of(trend, Skipped.NONE), "{}", "etcd-bench", page);

    Resources.assertIsGolden(summary(trend), "trend-pairs-summary.txt");
    Resources.assertIsGolden(full.toString(), "trend-pairs.txt");
    assertThat(page).contains("result, with 95% interval", "2026-01-05: new reference");
  }

  private static Trend trend(PairSamples nights) {
    return Trend.of(nights.summaries(), TrendSettings.defaults());
  }

  private static List<Badge> badges(Trend trend) {
    return TrendAnswer.of(trend).remarks().stream().map(TrendAnswer.Remark::badge).toList();
  }

  private static String summary(Trend trend) throws IOException {
    StringBuilder text = new StringBuilder();
    TerminalWriter.USUAL.writeSummary(TrendView.of(trend, Skipped.NONE), text);
    return text.toString();
  }

  private static JsonNode cpu(Trend trend) throws IOException {
    return json(trend).at("/series/0");
  }

  private static JsonNode json(Trend trend) throws IOException {
    StringBuilder text = new StringBuilder();
    TrendJson.write(trend, Skipped.NONE, text);
    return new ObjectMapper().readTree(text.toString());
  }
}
