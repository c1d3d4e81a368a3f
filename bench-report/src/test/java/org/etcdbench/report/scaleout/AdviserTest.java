package org.etcdbench.report.scaleout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.scaleout.Advice.Option;
import org.etcdbench.report.scaleout.PredictionCheck.Resemblance;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviserTest {
  private static final Load ONE = new ClosedLoad(1, 1);
  private static final MembershipPlan NO_PLAN = MembershipPlan.of(List.of(), NewMembers.EQUAL);
  private static final BenchResult SLOW_LEADER = cluster(21, 20, 1, 1, 1, 1);

  private static BenchResult cluster(double latencyMs, double... syncMs) {
    return new WriteSamples().row(ONE, latencyMs, syncMs).build();
  }

  private static SavedForecast answer(BenchResult result, String... targets) {
    return Adviser.answer(result, NO_PLAN, Stream.of(targets).map(Slo::parse).toList());
  }

  private static List<Option> options(BenchResult result) {
    return answer(result).advice().orElseThrow().options();
  }

  private static List<Forecast.Members> assumed(SavedForecast answer) {
    return answer.forecast().tests().get(0).sizes().stream()
        .map(size -> size.assumed().orElseThrow())
        .toList();
  }

  @Test
  void offersAnotherLeaderIfTheLeaderIsSlow() {
    SavedForecast answer = answer(SLOW_LEADER);

    assertThat(answer.advice().orElseThrow().options())
        .extracting(Option::members)
        .containsExactly(5, 5, 5, 3);
    assertThat(assumed(answer).get(0).improved()).containsExactly("m1");
    assertThat(assumed(answer).get(1).leader()).isNotEqualTo("m1");
    assertThat(assumed(answer).get(2).leaving()).hasSize(2).contains("m1");
  }

  @Test
  void placesAFarMemberNearTheLeaderAndStopsAtTheFirstSizeWithoutIt() {
    List<Option> options =
        options(new WriteSamples().row(ONE, 2, Map.of("m7", 70.0), 1, 1, 1, 1, 1, 1, 1).build());

    assertThat(options).extracting(Option::members).containsExactly(7, 7, 5);
    assertThat(options).extracting(Option::recommended).containsExactly(false, true, false);
    // one of seven members adds its round trip
    assertThat(
            options.get(0).meanMs().orElseThrow().value()
                - options.get(1).meanMs().orElseThrow().value())
        .isCloseTo(10, withinPercentage(15));
  }

  @Test
  @QuickSystemTest
  void leadsFromAnEvenSizeOnlyToOddOnes() {
    assertThat(options(cluster(21, 1, 1, 1, 20, 20, 20)))
        .extracting(Option::members)
        .containsExactly(6, 5, 5, 3);
    assertThat(options(cluster(2, 1, 1, 1, 20))).extracting(Option::members).containsExactly(4, 3);
  }

  @Test
  void removesNoMemberOfThreeAndRecommendsNothingForTwo() {
    assertThat(options(cluster(2, 1, 1, 20))).extracting(Option::members).containsExactly(3, 3);
    assertThat(options(cluster(21, 1, 20))).hasSize(2).noneMatch(Option::recommended);
  }

  @Test
  void recommendsNothingIfASlowMemberCostsLessThanTheIntervals() {
    assertThat(options(cluster(2, 1, 1, 1, 1, 1, 1, 5))).hasSize(3).noneMatch(Option::recommended);
  }

  @Test
  void saysThatTheQuorumWaitsEvenIfSomethingElseCausesMostOfTheLatency() {
    assertThat(answer(cluster(100, 1, 1, 10, 10, 10)).advice().orElseThrow().diagnosis())
        .contains("quorum of 3");
  }

  @Test
  void predictsGrowthIfNoMemberIsSlow() {
    BenchResult healthy = cluster(2, 1, 1, 1);

    SavedForecast answer = answer(healthy);

    assertThat(answer.advice().orElseThrow().options()).isEmpty();
    assertThat(answer.forecast()).isEqualTo(Forecaster.predict(healthy, NO_PLAN));
  }

  @Test
  void givesNoAllClearIfEveryFollowerIsFarFromTheLeader() {
    BenchResult far =
        new WriteSamples().row(ONE, 42, Map.of("m2", 40.0, "m3", 40.0), 1, 1, 1).build();

    assertThat(answer(far).advice().orElseThrow().diagnosis()).contains("40 ms", "m1");
  }

  @Test
  void predictsThePlanIfItOnlyDescribesNewMembers() {
    MembershipPlan plan =
        NO_PLAN.with(NewMembers.of(List.of(2.0), List.of(), OptionalDouble.empty()));

    assertThat(Adviser.answer(SLOW_LEADER, plan, List.of()).advice()).isEmpty();
  }

  @Test
  void theLeadingAnswerSurvivesAnyNumberOfFollowUps() throws IOException {
    SavedForecast first = answer(SLOW_LEADER, "mean<10ms", "p99<40ms", "qps>10");
    SavedForecast later = new SavedForecast(first.forecast(), List.of());
    String text = SavedPredictions.parse("[]").with(first);
    for (int i = 0; i < 25; i++) {
      text = SavedPredictions.parse(text).with(later);
    }

    assertThat(SavedPredictions.parse(text).leading(SLOW_LEADER).orElseThrow().advice())
        .isEqualTo(first.advice());
  }

  @Test
  @QuickSystemTest
  void checksOnlyTheOptionThatWasFollowed() throws IOException {
    SavedForecast answer = answer(SLOW_LEADER);
    SavedPredictions saved = SavedPredictions.parse(SavedPredictions.parse("[]").with(answer));
    BenchResult betterDisk = new WriteSamples().replaced("m1").row(ONE, 2, 1, 1, 1, 1, 1).build();
    BenchResult otherLeader =
        new WriteSamples().named("m2", "m1", "m3", "m4", "m5").row(ONE, 2, 1, 20, 1, 1, 1).build();

    assertThat(saved.check(SLOW_LEADER, SLOW_LEADER)).isEmpty();
    assertThat(saved.check(SLOW_LEADER, betterDisk))
        .singleElement()
        .returns(Resemblance.SAME, PredictionCheck::resemblance)
        .returns(assumed(answer).get(0), check -> check.predicted().assumed().orElseThrow());
    assertThat(saved.check(SLOW_LEADER, otherLeader))
        .singleElement()
        .returns(assumed(answer).get(1), check -> check.predicted().assumed().orElseThrow());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cp-6 cp-4 cp-5 | cp-4 to cp-6",
        "cp-4 cp-5 | cp-4 and cp-5",
        "cp-4 cp-5 cp-7 | cp-4, cp-5 and cp-7",
        "a1 b2 c3 | a1, b2 and c3",
        "a b c | a, b and c"
      })
  void namesARangeOnlyIfItHasNoGap(String names, String text) {
    assertThat(MemberNames.of(List.of(names.split(" ", -1)))).isEqualTo(text);
  }
}
