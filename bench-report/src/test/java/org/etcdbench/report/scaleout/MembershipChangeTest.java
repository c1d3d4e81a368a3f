package org.etcdbench.report.scaleout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.util.LeaderLink;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuickSystemTest
class MembershipChangeTest {
  private static final Load ONE = new ClosedLoad(1, 1);
  private static final BenchResult SLOW_MAJORITY =
      new WriteSamples().row(ONE, 29, 3, 3, 3, 28, 28, 28, 28).build();
  private static final BenchResult SLOW_MINORITY =
      new WriteSamples().row(ONE, 4, 3, 3, 3, 28, 28).build();
  private static final BenchResult SLOW_LEADER = new WriteSamples().row(ONE, 29, 28, 3, 4).build();

  private static Forecast predict(BenchResult result, Integer... sizes) {
    return Forecaster.predict(result, MembershipPlan.of(List.of(sizes), NewMembers.EQUAL));
  }

  private static MembershipPlan plan(
      List<String> removed, List<String> replaced, Optional<String> leader, Double... syncMs) {
    NewMembers joining = NewMembers.of(List.of(syncMs), List.of(), OptionalDouble.empty());
    return new MembershipPlan(
        List.of(), joining, removed, replaced, leader, OptionalDouble.empty());
  }

  private static List<Forecast.Size> sizes(Forecast forecast) {
    return forecast.tests().get(0).sizes();
  }

  private static double ms(Forecast.Size size) {
    return size.latencyMs().orElseThrow().value();
  }

  private static double ms(BenchResult result, MembershipPlan plan) {
    return ms(sizes(Forecaster.predict(result, plan)).get(0));
  }

  @Test
  void shrinksByTheSlowestMembers() {
    Forecast forecast = predict(SLOW_MAJORITY, 3, 5);

    assertThat(sizes(forecast))
        .hasSize(2)
        .allSatisfy(size -> assertThat(ms(size)).isBetween(3.0, 4.1));
    assertThat(forecast.remarks()).anyMatch(remark -> remark.contains("leave: m4, m5, m6 and m7"));
  }

  @Test
  void gainsNothingFromRemovingFastMembers() {
    assertThat(ms(SLOW_MAJORITY, plan(List.of("m2", "m3"), List.of(), Optional.empty())))
        .isCloseTo(29, withinPercentage(2));
  }

  @Test
  void replacesTheMemberThatCompletesTheQuorum() {
    assertThat(ms(SLOW_MAJORITY, plan(List.of(), List.of("m4"), Optional.empty(), 10.0)))
        .isCloseTo(11, withinPercentage(5));
  }

  @Test
  void movesTheLeadershipInBothDirections() {
    assertThat(ms(SLOW_LEADER, plan(List.of(), List.of(), Optional.of("m2")))).isBetween(4.2, 5.2);
    assertThat(ms(SLOW_MINORITY, plan(List.of(), List.of(), Optional.of("m5"))))
        .isCloseTo(29, withinPercentage(3));
  }

  @Test
  void suggestsACurrentMemberAsTheLeaderInPlaceOfASlowOne() {
    assertThat(predict(SLOW_LEADER, 5).remarks())
        .anyMatch(
            remark ->
                remark.contains("move the leadership to m2") && remark.contains("give m1 a disk"))
        .noneMatch(remark -> remark.contains("leadership to new-"));
  }

  @Test
  void suggestsNothingForEqualMembers() {
    assertThat(predict(new WriteSamples().row(ONE, 4, 3, 3, 3).build(), 5, 7).remarks())
        .noneMatch(remark -> remark.contains("if you"));
  }

  @Test
  void givesBothOutcomesOnlyIfTheKindOfTheNewMembersMatters() {
    List<Forecast.Size> sizes = sizes(predict(SLOW_MINORITY, 7));

    assertThat(sizes).extracting(Forecast.Size::newMembers).containsExactly("fast", "slow");
    assertThat(ms(sizes.get(0))).isCloseTo(4, withinPercentage(4));
    assertThat(ms(sizes.get(1))).isCloseTo(29, withinPercentage(2));
    assertThat(sizes(predict(SLOW_MINORITY, 3)))
        .extracting(Forecast.Size::newMembers)
        .containsExactly("");
  }

  @Test
  void pointsOutAnEvenSize() {
    assertThat(predict(SLOW_MAJORITY, 4, 5).remarks())
        .filteredOn(remark -> remark.contains("odd size"))
        .singleElement()
        .asString()
        .startsWith("4 members");
  }

  @Test
  void showsTheMeasurementOfAPredictedSize() {
    BenchResult both = new WriteSamples().row(ONE, 4, 3, 3, 3).row(ONE, 5, 3, 3, 3, 3, 3).build();

    assertThat(sizes(predict(both, 5, 7)))
        .extracting(size -> size.measured().isPresent())
        .containsExactly(true, false);
  }

  @ParameterizedTest
  @CsvSource({"mean<120ms, MET", "mean<55ms, UNKNOWN", "mean<10ms, MISSED", "qps>500, MISSED"})
  void judgesATargetByTheIntervalOfTheWorstOutcome(String target, Objective.Verdict verdict) {
    assertThat(TargetCheck.verdict(predict(SLOW_MINORITY, 7), List.of(Slo.parse(target))))
        .isEqualTo(verdict);
  }

  @Test
  void neverMeetsATargetWithAWithheldFigure() {
    Forecast withheld = predict(new WriteSamples().row(ONE, 12, 3, 3, 3).build(), 5);

    assertThat(TargetCheck.verdict(withheld, List.of(Slo.parse("p99<10s"))))
        .isEqualTo(Objective.Verdict.UNKNOWN);
  }

  @Test
  void refusesUnknownMembersAndAClusterWithoutCurrentOnes() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ms(SLOW_LEADER, plan(List.of("m4"), List.of(), Optional.empty())))
        .withMessageContaining("m1, m2, m3");
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> ms(SLOW_LEADER, plan(List.of("m1"), List.of("m2", "m3"), Optional.empty())))
        .withMessageContaining("must stay");
  }

  @Test
  void checksTheNewestSavedPredictionForTheSizeThatWasReached() throws IOException {
    BenchResult before = new WriteSamples().row(ONE, 4, 3, 3, 3).build();
    String text = "[]";
    for (double syncMs : List.of(10.0, 28.0)) {
      NewMembers joining = NewMembers.of(List.of(syncMs), List.of(), OptionalDouble.empty());
      text =
          SavedPredictions.parse(text)
              .with(
                  new SavedForecast(
                      Forecaster.predict(before, MembershipPlan.of(List.of(7), joining)),
                      List.of()));
    }
    SavedPredictions saved =
        SavedPredictions.parse(
            SavedPredictions.parse(text).with(new SavedForecast(predict(before, 9), List.of())));

    assertThat(saved.check(before, SLOW_MAJORITY))
        .singleElement()
        .satisfies(check -> assertThat(ms(check.predicted())).isCloseTo(29, withinPercentage(2)));
    assertThat(saved.check(before, SLOW_MINORITY)).isEmpty();
  }

  /** Ruan et al., SIGMOD 2021: 1 Gbit/s, 1,000-byte values, and an assumed key of 23 bytes. */
  @ParameterizedTest
  @CsvSource({"11, 11243", "15, 7801", "19, 6076"})
  void matchesPublishedWriteRatesOnAFullLink(int members, double publishedPerSec) {
    assertThat(LeaderLink.writesPerSec(1e9 / Byte.SIZE, members, 1023))
        .isCloseTo(publishedPerSec, withinPercentage(4));
  }

  @Test
  void limitsConcurrentWritesByAGivenLink() {
    // 10 Mbit/s carry 1,813 writes of 264 bytes to two followers, and a third of that to six
    BenchResult full = new WriteSamples().row(new ClosedLoad(100, 100), 55, 1, 1, 1).build();
    MembershipPlan plan =
        new MembershipPlan(
            List.of(7),
            NewMembers.EQUAL,
            List.of(),
            List.of(),
            Optional.empty(),
            OptionalDouble.of(10e6 / Byte.SIZE));

    assertThat(ms(full, plan)).isCloseTo(165, withinPercentage(3));
  }
}
