package org.etcdbench.report.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.api.Test;

/** Uses consecutive nightly results of a put test, each given by its mean latency in ms. */
class ResultGateTest {
  private static final Scenario PUT = ResultSamples.put(3);
  private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");
  private static final GateRules RULES =
      new GateRules(GateRules.DEFAULT_METRICS, Tolerances.parse(List.of()), 0.001);
  private static final double[] QUIET = {1.6, 1.63, 1.58, 1.61, 1.59, 1.62, 1.6, 1.57};
  private static final double[] NOISY = {1.6, 1.9, 1.4, 1.75, 1.5, 1.85, 1.45, 1.65};

  @Test
  void detectsALossBeyondTheNightlyVariation() {
    GateReport report = judge(nights(QUIET), 1.9);

    assertThat(report.verdict()).isEqualTo(GateVerdict.REGRESSION);
    assertThat(report.baselines()).hasSize(8).first().isEqualTo("night-0");
    assertThat(report.baseline()).isEqualTo("night-7");
    assertThat(report.figures().get(0).candidate().estimate().ratio())
        .isCloseTo(1.6 / 1.9, within(0.02));
  }

  /** The new runs are all slower, but the baseline varies that much from night to night. */
  @Test
  void normalNightlyVariationIsNotARegression() {
    GateReport report = judge(nights(NOISY), 1.9);

    assertThat(report.verdict()).isEqualTo(GateVerdict.INCONCLUSIVE);
    assertThat(report.blind()).isFalse();
    assertThat(report.figures().get(0).visible())
        .hasValueSatisfying(change -> assertThat(change).isBetween(0.3, 0.8));
  }

  @Test
  void passesANightLikeTheOthers() {
    assertThat(judge(nights(QUIET), 1.6).verdict()).isEqualTo(GateVerdict.PASS);
  }

  @Test
  void aNightWithAWithheldMetricCanFailButNotPass() {
    GateBaseline baseline = new GateBaseline(nights(QUIET), List.of(), List.of());

    assertThat(List.of(1.6, 1.9))
        .map(
            meanMs ->
                new ResultGate(
                    baseline, withoutP99(meanMs), RULES, StartSpreads.parse(List.of()), List.of()))
        .allSatisfy(gate -> assertThat(gate.invalid()).isEmpty())
        .map(gate -> gate.judge().verdict())
        .containsExactly(GateVerdict.INCONCLUSIVE, GateVerdict.REGRESSION);
  }

  @Test
  void aBaselineWithAWithheldMetricCountsForItsOtherMetrics() {
    List<BenchResult> nights = new ArrayList<>(nights(QUIET));
    nights.add(withoutP99(1.6));

    assertThat(judge(nights, 1.6).figures())
        .map(figure -> figure.candidate().baseRuns())
        .containsExactly(9, 8);
  }

  private static BenchResult withoutP99(double meanMs) {
    return night(20, new ResultSamples().row(PUT, 5, meanMs).withholding(Slo.Figure.P99).build());
  }

  @Test
  void saysHowManyNightsAreMissing() {
    GateReport report = judge(nights(1.6, 1.6, 1.6), 4.8);

    assertThat(report.verdict()).isEqualTo(GateVerdict.INCONCLUSIVE);
    assertThat(report.blind()).isTrue();
    assertThat(report.advice())
        .hasValueSatisfying(text -> assertThat(text).contains("there are 3. Collect 2 more"));
    assertThat(report.figures().get(0).reason()).isEqualTo("may be restart noise");
  }

  @Test
  void twoResultsAloneFailBeyondAKnownSpreadOnly() {
    GateBaseline one = new GateBaseline(nights(1.6), List.of(), List.of());

    assertThat(judge(one, 2.4, "6%").verdict()).isEqualTo(GateVerdict.REGRESSION);
    assertThat(judge(one, 1.8, "6%").verdict()).isEqualTo(GateVerdict.INCONCLUSIVE);
    assertThat(judge(one, 2.4).verdict()).isEqualTo(GateVerdict.INCONCLUSIVE);
  }

  @Test
  void twoResultsAloneTakeTheSpreadOfOthersBesideThem() {
    GateBaseline quiet = new GateBaseline(nights(1.6), nights(QUIET), List.of());
    GateBaseline restless = new GateBaseline(nights(1.6), nights(NOISY), List.of());

    assertThat(judge(quiet, 1.9).verdict()).isEqualTo(GateVerdict.REGRESSION);
    assertThat(judge(restless, 1.9).verdict()).isEqualTo(GateVerdict.INCONCLUSIVE);
  }

  /** Latency doubles after night 6, so the earlier nights must leave the baseline. */
  @Test
  void theBaselineRestartsAfterALastingChange() {
    List<BenchResult> nights =
        nights(1.6, 1.63, 1.58, 1.61, 1.59, 1.62, 3.2, 3.25, 3.18, 3.21, 3.19, 3.22);
    GateReport report =
        judge(
            new GateBaseline(nights, List.of(), nights.stream().map(ResultSummary::of).toList()),
            3.2);

    assertThat(report.verdict()).isEqualTo(GateVerdict.PASS);
    assertThat(report.figures().get(0).candidate().estimate().baseSize()).isEqualTo(6);
  }

  @Test
  void aNightThatCannotBeUsedIsLeftOut() {
    List<BenchResult> nights = new ArrayList<>(nights(QUIET));
    nights.add(night(8, new ResultSamples().row(ResultSamples.put(7), 5, 1.6).build()));

    assertThat(gate(new GateBaseline(nights, List.of(), List.of()), 1.9).judge().baselines())
        .hasSize(8);
  }

  private static GateReport judge(List<BenchResult> nights, double meanMs) {
    return judge(new GateBaseline(nights, List.of(), List.of()), meanMs);
  }

  private static GateReport judge(GateBaseline baseline, double meanMs, String... spreads) {
    return gate(baseline, meanMs, spreads).judge();
  }

  private static ResultGate gate(GateBaseline baseline, double meanMs, String... spreads) {
    return new ResultGate(
        baseline,
        night(30, new ResultSamples().row(PUT, 5, meanMs).build()),
        RULES,
        StartSpreads.parse(List.of(spreads)),
        List.of());
  }

  private static List<BenchResult> nights(double... meansMs) {
    List<BenchResult> nights = new ArrayList<>();
    for (double meanMs : meansMs) {
      nights.add(night(nights.size(), new ResultSamples().row(PUT, 5, meanMs).build()));
    }
    return nights;
  }

  private static BenchResult night(int number, BenchResult result) {
    Instant began = FIRST.plus(Duration.ofDays(number));
    return new BenchResult(
        result.schemaVersion(),
        "night-" + number,
        result.status(),
        began,
        began.plusSeconds(3600),
        result.profile(),
        result.environment(),
        result.scenarios());
  }
}
