package org.etcdbench.report.scaleout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.util.List;
import java.util.OptionalDouble;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.report.write.MarkdownWriter;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;

class ForecasterTest {
  private static final Load ONE = new ClosedLoad(1, 1);
  private static final Load MANY = new ClosedLoad(100, 100);

  private static List<Forecast.Size> predict(WriteSamples samples, NewMembers joining) {
    return Forecaster.predict(samples.build(), MembershipPlan.of(List.of(7, 5), joining))
        .tests()
        .get(0)
        .sizes();
  }

  private static NewMembers withCpus(double cpus) {
    return NewMembers.of(List.of(), List.of(), OptionalDouble.of(cpus));
  }

  private static double ms(Forecast.Size size) {
    return size.latencyMs().orElseThrow().value();
  }

  @Test
  void expectsLittleChangeFromEqualMembersWithAnIntervalOfAtLeastTheModelsError() {
    Forecast.Range seven =
        predict(new WriteSamples().row(ONE, 4, 3, 3, 3), NewMembers.EQUAL)
            .get(1)
            .latencyMs()
            .orElseThrow();

    assertThat(seven.value()).isCloseTo(4.05, withinPercentage(3));
    assertThat(seven.high() / seven.value()).isBetween(1.2, 1.25);
  }

  @Test
  void expectsSlowNewMembersToMatterOnlyOnceAQuorumNeedsOne() {
    List<Forecast.Size> sizes =
        predict(
            new WriteSamples().row(ONE, 4, 3, 3, 3),
            NewMembers.of(List.of(28.0), List.of(), OptionalDouble.empty()));

    assertThat(ms(sizes.get(0))).isCloseTo(4, withinPercentage(4));
    assertThat(ms(sizes.get(1))).isCloseTo(29, withinPercentage(2));
    assertThat(sizes.get(1).perSec().orElseThrow().value())
        .isCloseTo(1000 / 29.0, withinPercentage(3));
  }

  @Test
  @QuickSystemTest
  void addsNewMembersInTheGivenOrder() {
    NewMembers joining =
        NewMembers.of(List.of(), List.of(20.0, 20.0, 0.2, 20.0), OptionalDouble.empty());

    assertThat(predict(new WriteSamples().row(ONE, 4, 3, 3, 3), joining))
        .allSatisfy(size -> assertThat(ms(size)).isCloseTo(4, withinPercentage(4)));
  }

  @Test
  void lowersTheThroughputOfABusyLeaderByItsWorkForEachFollower() {
    // one CPU and 0.2 ms for each write give 5,000/s; seven members add 0.6 x ln(7/3) x 0.1 ms
    Forecast.Size seven = predict(new WriteSamples().row(MANY, 20, 1, 1, 1), withCpus(1)).get(1);

    assertThat(ms(seven)).isCloseTo(25.1, withinPercentage(3));
    assertThat(seven.limit()).contains("leader CPU");
  }

  @Test
  void predictsALargeSlowdownEvenIfTheModelMissesAFewMilliseconds() {
    List<Forecast.Size> sizes =
        predict(
            new WriteSamples().row(ONE, 7, 3, 3, 3),
            NewMembers.of(List.of(28.0), List.of(), OptionalDouble.empty()));

    // the unexplained 3.5 ms may disappear or double
    Forecast.Range five = sizes.get(0).latencyMs().orElseThrow();
    assertThat(five.low()).isLessThan(3.5);
    assertThat(five.high()).isGreaterThan(10.5);
    assertThat(sizes.get(1).latencyMs().orElseThrow().value()).isCloseTo(32, withinPercentage(5));
  }

  @Test
  void withholdsWhatAMisfitLeavesUndecided() {
    assertThat(predict(new WriteSamples().row(ONE, 12, 3, 3, 3), NewMembers.EQUAL))
        .allSatisfy(
            size -> {
              assertThat(size.latencyMs()).isEmpty();
              assertThat(size.withheld().orElseThrow())
                  .startsWith("The model gives 3.5 ms for 3 members, but 1")
                  .endsWith("so it does not describe this test.");
            });
    assertThat(
            predict(new WriteSamples().row(MANY, 20, 1, 1, 1), NewMembers.EQUAL)
                .get(0)
                .withheld()
                .orElseThrow())
        .endsWith("give their number with --cpus.");
    assertThat(predict(new WriteSamples().row(MANY, 20, 1, 1, 1), withCpus(8)).get(0).perSec())
        .isEmpty();
  }

  @Test
  void predictsOnlyLatencyFromAFixedRate() {
    Load gentle = new OpenLoad(3, new Rate.Constant(50), Arrival.CONSTANT, 100);

    Forecast.Size five =
        predict(new WriteSamples().row(gentle, 4, 3, 3, 3), NewMembers.EQUAL).get(0);

    assertThat(five.latencyMs()).isPresent();
    assertThat(five.perSec()).isEmpty();
    assertThat(five.withheld().orElseThrow()).contains("--saturate");
  }

  @Test
  @QuickSystemTest
  void blamesABusyMachineRatherThanAGentleRate() {
    Load gentle = new OpenLoad(3, new Rate.Constant(50), Arrival.CONSTANT, 100);
    WriteSamples busy = new WriteSamples().onOneMachine(95).row(gentle, 4, 3, 3, 3);
    WriteSamples idle = new WriteSamples().onOneMachine(10).row(gentle, 4, 3, 3, 3);

    assertThat(predict(busy, NewMembers.EQUAL).get(0).withheld().orElseThrow())
        .contains("other processes");
    assertThat(predict(idle, NewMembers.EQUAL).get(0).latencyMs()).isPresent();
  }

  @Test
  void refusesAResultWithoutMetricsAndTheCurrentSize() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () ->
                Forecaster.predict(
                    ResultSamples.twoSizes(), MembershipPlan.of(List.of(5), NewMembers.EQUAL)))
        .withMessageContaining("lacks the metrics");
    assertThatIllegalArgumentException()
        .isThrownBy(
            () ->
                Forecaster.predict(
                    new WriteSamples().row(ONE, 4, 3, 3, 3).build(),
                    MembershipPlan.of(List.of(3), NewMembers.EQUAL)))
        .withMessageContaining("already has 3 members");
  }

  @Test
  void labelsPredictionsInEveryFormat() throws IOException {
    Forecast forecast =
        Forecaster.predict(
            new WriteSamples().row(ONE, 4, 3, 3, 3).build(),
            MembershipPlan.of(List.of(5), NewMembers.EQUAL));
    StringBuilder text = new StringBuilder();
    StringBuilder markdown = new StringBuilder();
    StringBuilder json = new StringBuilder();

    TerminalWriter.USUAL.writeSummary(
        ForecastView.of(new SavedForecast(forecast, List.of())), text);
    MarkdownWriter.write(ForecastView.of(new SavedForecast(forecast, List.of())), markdown);
    ForecastJson.write(new SavedForecast(forecast, List.of()), json);

    assertThat(text.toString()).containsPattern("3 +measured").containsPattern("5 +predicted");
    assertThat(text.toString().lines()).allMatch(line -> line.length() <= 80);
    assertThat(markdown.toString()).contains("**PREDICTED.**").containsPattern("5 \\| predicted");
    assertThat(json.toString())
        .contains("\"kind\": \"prediction\"", "\"predicted_qps\"", "\"measured_qps\"")
        .doesNotContain("\"qps\"");
  }

  @Test
  void solvesTheTextbookCaseOfAClosedQueue() {
    // the machine-repair model with two clients: 1 + 1/(1 + 1) at the server
    assertThat(ClosedQueue.responseMs(2, 1, 1)).isEqualTo(2.5);
    assertThat(ClosedQueue.responseMs(1000, 1, 0.5, 0.1)).isCloseTo(500, within(1e-6));
  }
}
