package org.etcdbench.report.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SetupDifferences;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.testing.RecordBuilder;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses consecutive nightly results of a put test, each given by its mean latency in ms. */
class ResultGateTest {
  private static final Scenario PUT = ResultSamples.put(3);
  private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");
  private static final GateRules RULES =
      new GateRules(GateRules.DEFAULT_METRICS, Tolerances.parse(List.of()), 0.001);
  private static final GateRules P99_ONLY =
      new GateRules(List.of(Metrics.LATENCY_P99), Tolerances.parse(List.of()), 0.001);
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
    GateBaseline baseline = GateBaseline.of(nights(QUIET).toArray(BenchResult[]::new));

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
    GateBaseline one = GateBaseline.of(nights(1.6).toArray(BenchResult[]::new));

    assertThat(judge(one, 2.4, "6%").verdict()).isEqualTo(GateVerdict.REGRESSION);
    assertThat(judge(one, 1.8, "6%").verdict()).isEqualTo(GateVerdict.INCONCLUSIVE);
    assertThat(judge(one, 2.4).verdict()).isEqualTo(GateVerdict.INCONCLUSIVE);
  }

  @Test
  void twoResultsAloneTakeTheSpreadOfOthersBesideThem() {
    GateBaseline quiet =
        new GateBaseline(
            nights(1.6), new GateBaseline.Fixed(nights(QUIET)), SetupDifferences.among(List.of()));
    GateBaseline restless =
        new GateBaseline(
            nights(1.6), new GateBaseline.Fixed(nights(NOISY)), SetupDifferences.among(List.of()));

    assertThat(judge(quiet, 1.9).verdict()).isEqualTo(GateVerdict.REGRESSION);
    assertThat(judge(restless, 1.9).verdict()).isEqualTo(GateVerdict.INCONCLUSIVE);
  }

  /** Latency doubles after night 6. */
  @Test
  void theBaselineRestartsOnlyIfALossIsAccepted() {
    List<BenchResult> nights =
        nights(1.6, 1.63, 1.58, 1.61, 1.59, 1.62, 3.2, 3.25, 3.18, 3.21, 3.19, 3.22);
    GateReport report = judge(GateBaseline.ofFolder(nights, 10, Set.of("night-11")), 3.2);

    assertThat(judge(folder(nights), 3.2).loss()).isEqualTo(new LossStatus.Open("night-6"));
    assertThat(report.verdict()).isEqualTo(GateVerdict.PASS);
    assertThat(report.baselines()).hasSize(6).startsWith("night-6");
  }

  @Test
  void aNightThatCannotBeUsedIsLeftOut() {
    List<BenchResult> nights = new ArrayList<>(nights(QUIET));
    nights.add(night(8, new ResultSamples().row(ResultSamples.put(7), 5, 1.6).build()));

    assertThat(gate(GateBaseline.of(nights.toArray(BenchResult[]::new)), 1.9).judge().baselines())
        .hasSize(8);
  }

  @Test
  void aModerateRegressionFailsAfterItFillsTheLatestResults() {
    List<BenchResult> nights = new ArrayList<>(nights(QUIET));

    for (int night = QUIET.length; night < QUIET.length + 12; night++) {
      assertThat(judge(folder(nights), 1.8).verdict()).isEqualTo(GateVerdict.REGRESSION);
      nights.add(night(night, new ResultSamples().row(PUT, 5, 1.8).build()));
    }
    assertThat(judge(folder(nights), 1.6).verdict()).isEqualTo(GateVerdict.PASS);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3, 5, 7})
  @QuickSystemTest
  void oneUnusualNightDoesNotHideALaterRegression(int unusual) {
    for (double meanMs : new double[] {0.8, 2.4, 16}) {
      double[] means = QUIET.clone();
      means[unusual] = meanMs;

      assertThat(List.of(judge(folder(nights(means)), 1.8), judge(nights(means), 1.8)))
          .allSatisfy(
              report -> {
                assertThat(report.verdict()).isEqualTo(GateVerdict.REGRESSION);
                assertThat(report.outliers()).containsExactly("night-" + unusual);
              });
    }
  }

  @Test
  void oneRunThatIsWorseStillDoesNotHideARegression() {
    ResultSamples samples = new ResultSamples();
    List<RunResult> runs =
        List.of(
            samples.run(PUT, 1, 2.4, 0), samples.run(PUT, 2, 2.4, 0), samples.run(PUT, 3, 240, 0));

    assertThat(gate(folder(nights(QUIET)), samples.row(PUT, runs).build(), RULES).judge().verdict())
        .isEqualTo(GateVerdict.REGRESSION);
  }

  @Test
  void aPercentileWithTooFewRequestsFailsByItsLowerBound() {
    ResultGate gate = gate(folder(nights(QUIET)), fewRequests(160), P99_ONLY);

    assertThat(gate.invalid()).isEmpty();
    assertThat(gate.judge().figures())
        .extracting(GatedFigure::verdict, GatedFigure::lowerBound)
        .containsExactly(tuple(GateVerdict.REGRESSION, true));
  }

  @Test
  void aLowerBoundCannotPass() {
    assertThat(gate(folder(nights(QUIET)), fewRequests(1.6), P99_ONLY).invalid()).isNotEmpty();
  }

  @Test
  void aNightWithTooFewRequestsDoesNotSwitchOffThePercentileOfTheNext() {
    List<BenchResult> nights = new ArrayList<>(nights(QUIET));
    nights.add(night(QUIET.length, fewRequests(160)));

    assertThat(judge(folder(nights), 1.6).figures())
        .extracting(figure -> figure.candidate().difference().metric())
        .containsExactly(Metrics.QPS, Metrics.LATENCY_P99);
  }

  @Test
  void namesAnUpgradeOfTheToolForAsLongAsTheRegressionFails() {
    List<BenchResult> nights = new ArrayList<>(nights(QUIET));
    BenchResult upgraded =
        new ResultSamples().environment(withToolVersion("0.1.0+f9695f9")).row(PUT, 5, 3.2).build();
    for (int night = 0; night < 12; night++) {
      nights.add(night(QUIET.length + night, upgraded));
    }
    ResultGate gate = gate(folder(nights), upgraded, RULES);

    assertThat(gate.mismatches()).isEmpty();
    assertThat(gate.notes()).contains("tool_version: 0.1.0 against 0.1.0+f9695f9");
  }

  private static Environment withToolVersion(String version) {
    Environment like = ResultSamples.environment("3.6.4");
    return RecordBuilder.copyOf(like).with(Environment::toolVersion, version).build();
  }

  /** A result whose runs have 500 requests instead of 1,500. */
  private static BenchResult fewRequests(double meanMs) {
    ResultSamples samples = new ResultSamples();
    IterationResult.Kind kind = IterationResult.Kind.MEASUREMENT;
    List<RunResult> runs =
        IntStream.rangeClosed(1, 5)
            .mapToObj(run -> samples.run(run, List.of(samples.iteration(PUT, kind, 1, meanMs, 0))))
            .toList();
    return samples.row(PUT, runs).build();
  }

  private static GateBaseline folder(List<BenchResult> nights) {
    return GateBaseline.ofFolder(nights, 10, Set.of());
  }

  private static ResultGate gate(GateBaseline baseline, BenchResult tonight, GateRules rules) {
    return new ResultGate(baseline, night(30, tonight), rules, StartSpreads.MEASURED, List.of());
  }

  private static GateReport judge(List<BenchResult> nights, double meanMs) {
    return judge(GateBaseline.of(nights.toArray(BenchResult[]::new)), meanMs);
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
    return RecordBuilder.copyOf(result)
        .with(BenchResult::id, "night-" + number)
        .with(BenchResult::startedAt, began)
        .with(BenchResult::endedAt, began.plusSeconds(3600))
        .build();
  }
}
