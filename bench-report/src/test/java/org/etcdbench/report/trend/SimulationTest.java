package org.etcdbench.report.trend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures false alarms and misses of change detection on seeded synthetic series. */
class SimulationTest {
  private static final int SERIES = 2000;
  private static final Limits LIMITS = TrendSettings.defaults().limits();

  private final Random random = new Random(20260131);

  /** Generates logarithms of nightly scores with the standard deviation {@code noise}. */
  private double[] nights(int count, double noise) {
    return random.doubles(count, 0, 1).map(ignored -> noise * random.nextGaussian()).toArray();
  }

  private static void shift(double[] nights, int from, double ratio) {
    for (int i = from; i < nights.length; i++) {
      nights[i] += Math.log(ratio);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 20, 60})
  void seldomFindsAChangeWhereThereIsNone(int nights) {
    long wrong =
        IntStream.range(0, SERIES)
            .filter(i -> !LastingChanges.find(nights(nights, 0.03), LIMITS).isEmpty())
            .count();

    assertThat(100.0 * wrong / SERIES).isLessThanOrEqualTo(2.5);
  }

  @ParameterizedTest
  @CsvSource({"1, 1.2, 99", "2, 2.6, 94", "3, 4.3, 87"})
  void thePlausibleStartsIncludeTheTrueOne(double noisePct, double mostNights, double leastPct) {
    int found = 0;
    int included = 0;
    int width = 0;
    for (int i = 0; i < SERIES; i++) {
      double[] nights = nights(30, noisePct / 100);
      shift(nights, 16, 1.05);
      List<ChangePoint> changes = LastingChanges.find(nights, LIMITS);
      if (changes.size() == 1) {
        PlausibleStarts starts = PlausibleStarts.of(nights, changes.get(0).index());
        found++;
        included += starts.lastBefore() < 16 && starts.firstAfter() >= 16 ? 1 : 0;
        width += starts.firstAfter() - starts.lastBefore();
      }
    }
    assertThat(100.0 * included / found).isGreaterThanOrEqualTo(leastPct);
    assertThat((double) width / found).isLessThanOrEqualTo(mostNights);
  }

  /** The sample jobs fail on a confirmed loss of 15% in any of about 30 series. */
  @Test
  void theSampleJobsSeldomReportALastingLossWhereThereIsNone() {
    Limits limits = new Limits(Limits.WINDOW_LENGTH, 0.00001, 0.15);
    int jobs = SERIES / 4;
    int reported = 0;
    for (int job = 0; job < jobs; job++) {
      boolean fails = false;
      for (int series = 0; series < 30; series++) {
        double[] nights = nights(1 + job % 100, 0.1);
        Levels levels = new Levels(nights, new int[0], limits);
        fails |= levels.standing(LastingChanges.find(nights, limits)).fails();
      }
      reported += fails ? 1 : 0;
    }
    assertThat(100.0 * reported / jobs).isLessThanOrEqualTo(1);
  }

  /** Checks the detection rates in bench-jmh/RESULTS.md, with a margin for sampling error. */
  @ParameterizedTest
  @CsvSource({"2, 10, 3, 90", "3, 10, 4, 90", "5, 10, 7, 70", "3, 5, 7, 55"})
  void findsAChangeAfterSomeNights(
      double noisePct, double changePct, int nightsAfter, double leastFoundPct) {
    int found = 0;
    for (int i = 0; i < SERIES / 4; i++) {
      double[] nights = nights(30 + nightsAfter, noisePct / 100);
      shift(nights, 30, 1 + changePct / 100);
      boolean near =
          LastingChanges.find(nights, LIMITS).stream()
              .anyMatch(point -> Math.abs(point.index() - 30) <= 2);
      found += near ? 1 : 0;
    }
    assertThat(100.0 * found / (SERIES / 4)).isGreaterThanOrEqualTo(leastFoundPct);
  }

  @Test
  void callsASpikeOfOneNightASpikeAndNoChange() {
    int changes = 0;
    int named = 0;
    int others = 0;
    int series = SERIES / 4;
    for (int i = 0; i < series; i++) {
      double[] nights = nights(30, 0.03);
      nights[20] = Math.log(1.2);
      List<ChangePoint> found = LastingChanges.find(nights, LIMITS);
      List<Spikes.Spike> spikes = Spikes.find(nights, found);
      changes += found.isEmpty() ? 0 : 1;
      named += spikes.stream().anyMatch(spike -> spike.index() == 20) ? 1 : 0;
      others += (int) spikes.stream().filter(spike -> spike.index() != 20).count();
    }
    assertThat(100.0 * changes / series).as("changes").isLessThanOrEqualTo(2.5);
    assertThat(100.0 * named / series).as("spikes named").isGreaterThanOrEqualTo(80);
    assertThat(100.0 * others / series).as("others named").isLessThanOrEqualTo(5);
  }

  /** The detection rate should match that of a series without a spike. */
  @Test
  void findsAChangeInSpiteOfAnEarlierSpike() {
    int found = 0;
    int series = SERIES / 4;
    for (int i = 0; i < series; i++) {
      double[] nights = nights(34, 0.03);
      shift(nights, 30, 1.1);
      nights[i % 30] -= 0.4;
      boolean near =
          LastingChanges.find(nights, LIMITS).stream()
              .anyMatch(point -> Math.abs(point.index() - 30) <= 2);
      found += near ? 1 : 0;
    }
    assertThat(100.0 * found / series).isGreaterThanOrEqualTo(90);
  }

  @Test
  void confirmsNoSpikeOfTheLastNight() {
    int confirmed = 0;
    int series = SERIES / 4;
    for (int i = 0; i < series; i++) {
      double[] nights = nights(30, 0.03);
      nights[29] = Math.log(1.2);
      boolean any =
          LastingChanges.find(nights, LIMITS).stream()
              .anyMatch(point -> point.index() <= 30 - LastingChanges.MIN_POINTS);
      confirmed += any ? 1 : 0;
    }
    // close to the false alarm rate of a series without a spike
    assertThat(100.0 * confirmed / series).isLessThanOrEqualTo(4);
  }

  @Test
  void ignoresATwoNightDisturbance() {
    double[] nights = nights(40, 0.01);
    nights[20] += 0.3;
    nights[21] += 0.3;

    assertThat(LastingChanges.find(nights, LIMITS)).isEmpty();
    assertThat(Spikes.find(nights, List.of()))
        .extracting(Spikes.Spike::index)
        .containsExactly(20, 21);
  }

  @Test
  void findsAChangeBesideASpike() {
    double[] nights = nights(40, 0.02);
    shift(nights, 25, 1.15);
    nights[24] = Math.log(1.5);

    List<ChangePoint> found = LastingChanges.find(nights, LIMITS);

    assertThat(found).hasSize(1);
    assertThat(found.get(0).index()).isBetween(24, 25);
    assertThat(Spikes.find(nights, found)).extracting(Spikes.Spike::index).contains(24);
  }

  @Test
  void looksAtTenThousandNightsAtOnce() {
    double[] nights = nights(10_000, 0.02);
    shift(nights, 4000, 1.1);

    assertThat(LastingChanges.find(nights, LIMITS))
        .extracting(ChangePoint::index)
        .anyMatch(index -> Math.abs(index - 4000) <= 2);
  }
}
