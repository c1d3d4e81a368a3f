package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.BenjaminiHochberg;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.stats.RatioEstimate.Design;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks on seeded runs that an interval excludes "no change" exactly if its verdict does. */
class IntervalVerdictTest {
  private final Random random = new Random(183);

  @ParameterizedTest
  @CsvSource({
    "PAIRED, 2, 0.05",
    "PAIRED, 5, 0.05",
    "PAIRED, 10, 0.0005",
    "UNPAIRED, 3, 0.05",
    "UNPAIRED, 10, 0.2"
  })
  void intervalsAgreeWithUnchangedVerdictsAndStillCoverTheTruth(
      Design design, int runs, double noise) {
    int all = 0;
    int covered = 0;
    int widened = 0;
    for (int family = 0; family < 200; family++) {
      double[] truths =
          IntStream.rangeClosed(0, random.nextInt(30))
              .mapToDouble(i -> random.nextBoolean() ? 1 : noise(2 * noise))
              .toArray();
      List<Difference> alone = new ArrayList<>();
      for (double truth : truths) {
        alone.add(difference(design, scores(runs, 1, noise), scores(runs, truth, noise)));
      }
      double[] adjusted =
          BenjaminiHochberg.adjusted(alone.stream().mapToDouble(Difference::adjustedP).toArray());
      List<Difference> judged = Differences.together(List.of(alone)).get(0);
      for (int i = 0; i < truths.length; i++) {
        Change change = Change.of(judged.get(i));
        Interval shown = change.interval95().orElseThrow();
        Interval own = alone.get(i).estimate().flatMap(RatioEstimate::interval95).orElseThrow();

        assertThat(change.significant())
            .isEqualTo(!shown.contains(1))
            .isEqualTo(adjusted[i] <= 0.05 && Math.abs(change.ratio() - 1) >= 0.002);
        assertThat(shown.contains(own.low()) && shown.contains(own.high())).isTrue();
        assertThat(shown.equals(own)).isEqualTo(!judged.get(i).unconfirmed());
        all++;
        covered += shown.contains(truths[i]) ? 1 : 0;
        widened += shown.equals(own) ? 0 : 1;
      }
    }
    assertThat(widened).isPositive();
    assertThat((double) covered / all).isGreaterThan(0.945);
  }

  @Test
  void aRatioThatFailsOnlyTheCorrectionHasTheIntervalOfTheLevelThatItFailed() {
    // t is 3.747 with 4 degrees of freedom, so p is 0.02; as the smallest of 5, it needs 0.01
    LogEstimate logs = new LogEstimate(0.3747, 0.1, 4);

    Interval interval = logs.interval(Math.exp(0.3747), 5 * logs.pBeyond(1));

    assertThat(Math.log(interval.low())).isCloseTo(0.3747 - 0.4604, within(1e-4));
    assertThat(Math.log(interval.high())).isCloseTo(0.3747 + 0.4604, within(1e-4));
  }

  private static Difference difference(Design design, double[] base, double[] other) {
    double ratio = Math.exp(LogEstimate.paired(base, other).orElseThrow().meanLog());
    return new Difference(
        Metrics.QPS, 1, ratio, RatioEstimate.ofFigures(design, ratio, base, other), "");
  }

  private double[] scores(int runs, double level, double noise) {
    return IntStream.range(0, runs).mapToDouble(run -> level * noise(noise)).toArray();
  }

  private double noise(double deviation) {
    return Math.exp(deviation * random.nextGaussian());
  }
}
