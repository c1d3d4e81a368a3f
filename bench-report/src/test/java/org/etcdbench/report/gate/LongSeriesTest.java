package org.etcdbench.report.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Follows one metric through series of nights. {@code bench-jmh/RESULTS.md} quotes the rates that
 * are printed with {@code -Dnights.series=2000}.
 */
class LongSeriesTest {
  private static final int SERIES = Integer.getInteger("nights.series", 100);

  private final Random random = new Random(20270110);

  @Test
  void onceALossHasFailedNoNumberOfNightsAtItsLevelPasses() {
    int checked = 0;
    for (int series = 0; series < 80; series++) {
      int healthy = 4 + random.nextInt(30);
      double loss = Math.exp(0.05 + 2 * Math.pow(random.nextDouble(), 3));
      int steps = 1 + random.nextInt(2) * random.nextInt(10);
      double noise = 0.005 + 0.1 * random.nextDouble();
      List<Observation> before =
          new SimulatedJob(random, noise, 0).nights(healthy + steps, ramp(healthy, steps, loss));
      Observation failed = before.get(before.size() - 1);
      List<Observation> all =
          IntStream.range(0, before.size() + 60)
              .mapToObj(night -> night < before.size() ? before.get(night) : again(failed, night))
              .toList();
      List<Boolean> failures = SimulatedJob.failures(all, Set.of());

      if (SimulatedJob.failures(before, Set.of()).get(before.size() - 1)) {
        checked++;
        assertThat(failures.subList(before.size(), all.size()))
            .as("series %d", series)
            .containsOnly(true);
      }
    }
    assertThat(checked).isGreaterThan(40);
  }

  private static Observation again(Observation same, int night) {
    return new Observation(
        "" + night, Instant.ofEpochSecond(night), same.value(), same.scores(), same.level());
  }

  @ParameterizedTest
  @CsvSource({"0.02, 1.1, 0.95", "0.06, 1.2, 0.7", "0.06, 2, 1"})
  void aLossKeepsFailingDespiteNoise(double noise, double loss, double least) {
    assertThat(rate("loss of " + loss, job(noise), 10, 60, ramp(10, 1, loss)))
        .isGreaterThanOrEqualTo(least);
  }

  @ParameterizedTest
  @CsvSource({"6, 0.01, 3", "6, 0.03, 4", "10, 0.03, 4", "10, 0.06, 8", "30, 0.06, 8"})
  void aCreepingLossFailsAboutWhenASuddenOneOfItsSizeWould(int healthy, double noise, int steps) {
    double loss = Math.pow(1.04, steps);
    int last = healthy + steps - 1;

    double creeping =
        rate("creep to " + loss, job(noise), last, last + 1, ramp(healthy, steps, loss));
    double sudden =
        rate("step to " + loss, job(noise), healthy, healthy + 1, ramp(healthy, 1, loss));

    assertThat(creeping).isGreaterThan(0.75).isCloseTo(sudden, within(0.12));
  }

  @Test
  void aCreepOfHalfAPercentEachNightFailsWithinFortyNights() {
    assertThat(rate("slow creep", job(0.03), 49, 50, ramp(10, 40, Math.pow(1.005, 40))))
        .isGreaterThan(0.95);
  }

  @ParameterizedTest
  @CsvSource({
    "0.02, 0, 0.01",
    "0.06, 0, 0.012",
    "0.06, 0.03, 0.025",
    "0.03, 0.03, 0.07",
    "0.03, 0.06, 0.2"
  })
  @QuickSystemTest
  void unchangedNightsRarelyFailUnlessTheMachineDrifts(double noise, double drift, double most) {
    assertThat(rate("unchanged", new SimulatedJob(random, noise, drift), 5, 100, night -> 1))
        .isLessThan(most);
  }

  @ParameterizedTest
  @CsvSource({"6, 3, 0.8", "12, 3, 0.5", "12, 4, 0.5", "12, 4, 0.85"})
  void normalNightsPassAfterALuckyStreak(int healthy, int lucky, double factor) {
    int end = healthy + lucky;

    assertThat(
            rate(
                lucky + " lucky at " + factor,
                job(0.06),
                end,
                end + 25,
                night -> night >= healthy && night < end ? factor : 1))
        .isLessThan(0.02);
  }

  @Test
  void anImprovementOfFiveNightsBecomesTheBaseline() {
    assertThat(
            rate("5 lucky at 0.5", job(0.06), 17, 40, night -> night >= 12 && night < 17 ? 0.5 : 1))
        .isGreaterThan(0.97);
  }

  @ParameterizedTest
  @CsvSource({"1, 6, 1", "1, 6, 10", "8, 1.37, 8", "8, 1.37, 20"})
  void anAcceptedLossPassesAndTheNextOneFails(int steps, double loss, int failedNights) {
    int next = 10 + failedNights;
    IntToDoubleFunction first = ramp(10, steps, loss);
    int falseAlarms = 0;
    for (int series = 0; series < 20; series++) {
      List<Boolean> failures =
          SimulatedJob.failures(
              job(0.02)
                  .nights(
                      next + 25,
                      night -> first.applyAsDouble(night) * (night < next + 20 ? 1 : 1.3)),
              Set.of("" + (next - 1)));
      falseAlarms += Collections.frequency(failures.subList(next - 1, next + 20), true);

      assertThat(failures.subList(next + 20, next + 25)).containsOnly(true);
    }
    assertThat(falseAlarms / (20 * 21.0)).isLessThan(0.03);
  }

  private SimulatedJob job(double noise) {
    return new SimulatedJob(random, noise, 0);
  }

  /** A loss that follows the healthy nights, in equal steps. */
  private static IntToDoubleFunction ramp(int healthy, int steps, double loss) {
    return night ->
        Math.pow(loss, Math.min(steps, Math.max(0, night - healthy + 1)) / (double) steps);
  }

  /** The share of the nights from {@code from} on that fail. */
  private static double rate(
      String name, SimulatedJob job, int from, int count, IntToDoubleFunction factor) {
    int failed = 0;
    for (int series = 0; series < SERIES; series++) {
      List<Boolean> all = SimulatedJob.failures(job.nights(count, factor), Set.of());
      failed += Collections.frequency(all.subList(from, count), true);
    }
    double rate = (double) failed / SERIES / (count - from);
    System.out.printf(
        "%s, noise %s, drift %s: %.2f%% of nights %d to %d fail%n",
        name, job.noise(), job.drift(), 100 * rate, from + 1, count);
    return rate;
  }
}
