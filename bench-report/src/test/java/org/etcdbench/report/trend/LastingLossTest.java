package org.etcdbench.report.trend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.SetupDifferences;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.trend.Standing.Kind;
import org.etcdbench.report.write.HtmlWriter;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A loss fails until it ends or is accepted. */
class LastingLossTest {
  private static final Scenario PUT = ResultSamples.put(3);
  private static final List<TrendMetric> MEDIAN = List.of(TrendMetric.byName("latency.p50"));
  private static final TrendSettings DEFAULTS = new TrendSettings(MEDIAN, List.of(), 0.001, 0.2);
  private static final TrendSettings JOBS = new TrendSettings(MEDIAN, List.of(), 0.0001, 10);
  private static final int NIGHTS = 400;

  private final Random random = new Random(202);

  private static Trend trend(Nights nights, TrendSettings settings, int... accepted) {
    List<ResultSummary> results = nights.results();
    Set<String> ids =
        Arrays.stream(accepted).mapToObj(i -> results.get(i).id()).collect(Collectors.toSet());
    return Trend.of(results, settings, SetupDifferences.among(results), ids);
  }

  private static Kind kind(Nights nights, int... accepted) {
    return trend(nights, JOBS, accepted).series().get(0).standing().kind();
  }

  private static boolean fails(double[] logs, int nights, TrendSettings settings, int... accepted) {
    double[] known = Arrays.copyOf(logs, nights);
    return new Levels(known, accepted, settings.limits())
        .standing(LastingChanges.find(known, settings.limits()))
        .fails();
  }

  /** Logarithms that rise by {@code loss} in equal steps after the healthy nights. */
  private double[] series(int healthy, int steps, double loss, double before, double after) {
    double[] logs = new double[NIGHTS];
    for (int i = 0; i < NIGHTS; i++) {
      double share = Math.min(1, Math.max(0, i + 1.0 - healthy) / steps);
      logs[i] = share * loss + (i < healthy ? before : after) * random.nextGaussian();
    }
    return logs;
  }

  /** Checks every night at first, and then ever fewer. */
  private static int next(int night, int since) {
    return night + 1 + Math.max(0, night - since - 15) / 3;
  }

  /** Holds for a loss of at least 20% that is fifteen times the noise of the noisier level. */
  @Test
  void noNumberOfNightsAtTheLevelOfALossMakesItPass() {
    for (int i = 0; i < 60; i++) {
      TrendSettings settings = i % 2 == 0 ? DEFAULTS : JOBS;
      int healthy = 3 + random.nextInt(i % 3 == 0 ? 80 : 4);
      double before = 0.003 * Math.pow(30, random.nextDouble());
      double after = 0.003 * Math.pow(30, random.nextDouble());
      double loss = Math.max(Math.log(1.2), 15 * Math.max(before, after)) * (1 + i % 4 / 2.0);
      double[] logs = series(healthy, 1, loss, before, after);
      boolean failed = false;
      for (int night = healthy + 3; night <= NIGHTS; night = next(night, healthy)) {
        boolean fails = fails(logs, night, settings);
        assertThat(fails || !failed).as("series %d, night %d", i, night).isTrue();
        failed |= fails;
      }
      assertThat(failed).as("series %d", i).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({"3, 8", "5, 8", "30, 8", "5, 30", "30, 100", "30, 300"})
  void aCreepOfAThirdFailsAndKeepsFailing(int healthy, int steps) {
    for (double noise : new double[] {0.005, 0.02}) {
      for (TrendSettings settings : List.of(DEFAULTS, JOBS)) {
        double[] logs = series(healthy, steps, 8 * Math.log(1.04), noise, noise);
        for (int night = healthy + steps; night <= NIGHTS; night = next(night, healthy)) {
          assertThat(fails(logs, night, settings)).as("night %d", night).isTrue();
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 0, 1.8", "1, 0, 0.12", "1, 9, 0.12", "8, 0, 0.31", "30, 0, 0.31"})
  void anAcceptedLevelNeverFailsAndTheNextLossDoes(int steps, int later, double loss) {
    for (int i = 0; i < 5; i++) {
      double[] logs = series(10, steps, loss, 0.02, 0.02);
      int accepted = 10 + steps - 1 + later;
      for (int night = accepted + 1; night <= 120; night = next(night, accepted)) {
        assertThat(fails(logs, night, JOBS, accepted)).as("night %d", night).isFalse();
      }
      int again = accepted + 1 + i * i;
      Arrays.setAll(logs, night -> logs[night] + (night < again ? 0 : 0.5));
      assertThat(fails(logs, again + 8, JOBS, accepted)).as("from %d", again).isTrue();
    }
  }

  @Test
  void acceptanceHoldsIfTheChangeIsPlacedAfterTheAcceptedNight() {
    Nights nights = new Nights(0.04).add(20, PUT, 10).add(Nights.row(PUT, 10.7)).add(20, PUT, 12);

    assertThat(trend(nights, JOBS).series().get(0).changes().get(0).index()).isGreaterThan(20);
    assertThat(kind(nights, 20)).isEqualTo(Kind.ACCEPTED);
    assertThat(kind(nights, 12)).isEqualTo(Kind.WORSE);
  }

  @Test
  void anAcceptedSpikeAcceptsNoLaterLoss() {
    Nights nights = new Nights(0.01).add(10, PUT, 10).add(1, PUT, 60).add(5, PUT, 10);

    assertThat(kind(nights.add(5, PUT, 13), 10)).isEqualTo(Kind.WORSE);
  }

  @Test
  void aCreepThatGoesOnAfterItWasAcceptedFails() {
    double[] logs = series(10, 12, 12 * Math.log(1.04), 0.01, 0.01);

    assertThat(fails(logs, 40, JOBS, 13)).isTrue();
  }

  @Test
  void aPartialRecoveryFailsUntilItIsAccepted() {
    Nights nights = new Nights(0.01).add(10, PUT, 10).add(10, PUT, 20).add(10, PUT, 15);

    assertThat(kind(nights)).isEqualTo(Kind.NOT_RECOVERED);
    assertThat(trend(nights, JOBS).failing()).hasSize(1);
    assertThat(kind(nights, 15)).isEqualTo(Kind.BETTER);
    assertThat(kind(nights, 29)).isEqualTo(Kind.BETTER);
  }

  @Test
  void aLossThatReturnsAfterALuckyStreakFails() {
    Nights nights = new Nights(0.01).add(10, PUT, 10).add(10, PUT, 15).add(4, PUT, 9.5);

    assertThat(kind(nights.add(4, PUT, 15))).isEqualTo(Kind.WORSE);
    assertThat(kind(nights, 15)).isEqualTo(Kind.UNCHANGED);
  }

  @Test
  void aLossFailsHoweverOftenItComesAndGoes() {
    for (int i = 0; i < 40; i++) {
      Nights nights = new Nights(0.02);
      for (int round = 0; round <= i % 4; round++) {
        nights.add(3 + random.nextInt(8), PUT, 10).add(4 + random.nextInt(8), PUT, 20);
      }

      assertThat(kind(nights)).as("series %d", i).isEqualTo(Kind.WORSE);
    }
  }

  @ParameterizedTest
  @CsvSource({"3, UNCHANGED", "6, UNCHANGED", "7, WORSE"})
  void theEndOfAnImprovementIsALossOnlyIfThatLasted(int good, Kind expected) {
    assertThat(kind(new Nights(0.01).add(10, PUT, 10).add(good, PUT, 8).add(10, PUT, 10)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void anInvalidNightClearsNoLossEvenWithoutTheTest(int members) {
    Nights nights = new Nights(0.01).add(10, PUT, 10).add(5, PUT, 15);
    Finding invalid = new Finding(Finding.Code.LEADER_CHANGED, "m2 took over");
    Trend trend = trend(nights.add(Nights.row(ResultSamples.put(members), 10, invalid)), JOBS);

    assertThat(trend.toAccept()).containsExactly(nights.results().get(14));
  }

  @Test
  void everyFormatShowsAnAcceptedLossAsAccepted() throws IOException {
    Trend trend = trend(new Nights(0.01).add(10, PUT, 10).add(5, PUT, 15), JOBS, 14);
    StringBuilder text = new StringBuilder();
    TerminalWriter.USUAL.writeFull(TrendView.of(trend, Skipped.NONE), text);
    StringBuilder page = new StringBuilder();
    HtmlWriter.write(TrendView.of(trend, Skipped.NONE), "{}", "etcd-bench", page);
    StringBuilder json = new StringBuilder();
    TrendJson.write(trend, Skipped.NONE, json);

    assertThat(text).startsWith("ACCEPTED").doesNotContain("WORSE");
    assertThat(page).contains("ACCEPTED").doesNotContain("WORSE");
    assertThat(json).contains("\"worse\": 0", "\"accepted\": 1", "\"accepted\": true");
  }
}
