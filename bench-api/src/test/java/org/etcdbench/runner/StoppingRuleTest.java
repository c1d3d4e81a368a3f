package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoppingRuleTest {

  private static final int TRIALS = 10_000;
  private static final int MAX_RUNS = 150;

  /** The 97.5% quantile of Student's t, by number of runs. */
  private static final double[] T =
      IntStream.rangeClosed(0, MAX_RUNS)
          .mapToDouble(
              runs ->
                  runs < 2
                      ? Double.NaN
                      : new TDistribution(runs - 1).inverseCumulativeProbability(0.975))
          .toArray();

  private record Simulated(double coveragePct, double meanRuns) {}

  @Test
  void needsTenRunsHoweverNarrowTheIntervalsAre() {
    assertThat(StoppingRule.runsNeeded(2, runs -> true, 0)).isEqualTo(10);
    assertThat(StoppingRule.runsNeeded(10, runs -> true, 0)).isEqualTo(10);
  }

  @Test
  void addsFiveRunsToTheFirstNarrowInterval() {
    assertThat(StoppingRule.runsNeeded(13, runs -> runs >= 12, 0.4)).isEqualTo(17);
  }

  @Test
  void continuesIfTheIntervalWidensAgain() {
    assertThat(StoppingRule.runsNeeded(10, runs -> runs == 5, 0.45)).isEqualTo(11);
  }

  @Test
  void expectsFourTimesTheRunsForHalfTheWidth() {
    assertThat(StoppingRule.runsNeeded(20, runs -> false, 1.02)).isEqualTo(4 * 20 + 2 + 5);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.5, 1, 1.5, 2, 3, 4})
  @QuickSystemTest
  void keepsCoverageNear95PercentForAtMostEightExtraRuns(double noisePerTarget) {
    Simulated ours =
        simulate(
            noisePerTarget, (runs, narrow) -> StoppingRule.runsNeeded(runs, narrow, 0) <= runs);
    Simulated naive = simulate(noisePerTarget, (runs, narrow) -> narrow.test(runs));

    assertThat(ours.coveragePct()).isBetween(93.5, 95.5);
    assertThat(ours.meanRuns() - naive.meanRuns()).isBetween(0.0, 8.0);
  }

  @Test
  void stoppingAtTheFirstNarrowIntervalLosesCoverage() {
    assertThat(simulate(2, (runs, narrow) -> narrow.test(runs)).coveragePct()).isLessThan(91.5);
  }

  /** Draws standard normal runs, at least 3, and checks whether the final interval contains 0. */
  private static Simulated simulate(
      double noisePerTarget, BiPredicate<Integer, IntPredicate> stops) {
    Random random = new Random(1);
    int covered = 0;
    long allRuns = 0;
    for (int trial = 0; trial < TRIALS; trial++) {
      SummaryStatistics sample = new SummaryStatistics();
      double[] halfWidths = new double[MAX_RUNS + 1];
      int runs = 0;
      do {
        sample.addValue(random.nextGaussian());
        runs++;
        halfWidths[runs] = T[runs] * sample.getStandardDeviation() / Math.sqrt(runs);
      } while (runs < 3
          || (runs < MAX_RUNS
              && !stops.test(runs, first -> halfWidths[first] * noisePerTarget <= 1)));
      covered += Math.abs(sample.getMean()) <= halfWidths[runs] ? 1 : 0;
      allRuns += runs;
    }
    return new Simulated(100.0 * covered / TRIALS, (double) allRuns / TRIALS);
  }
}
