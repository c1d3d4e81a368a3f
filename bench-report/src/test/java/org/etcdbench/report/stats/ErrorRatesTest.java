package org.etcdbench.report.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RatioEstimate.Design;
import org.etcdbench.report.summary.Change;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates the error rates that docs/reference/validation.md states for comparisons. */
@QuickSystemTest
class ErrorRatesTest {
  private static final double RUN_CV = 0.05;
  private static final int TESTS = 7;

  private final Random random = new Random(34);

  @Test
  void matchesTheTextbookPairedAndWelchTests() {
    double[] base = {Math.exp(1), Math.exp(2), Math.exp(3)};
    double[] other = {Math.exp(2), Math.exp(4), Math.exp(6)};

    LogEstimate paired = LogEstimate.paired(base, other).orElseThrow();
    LogEstimate welch = LogEstimate.unpaired(base, other).orElseThrow();

    // differences 1, 2, 3: t = 2 * sqrt(3), and p = 1 - t / sqrt(2 + t * t) with 2 degrees of
    // freedom
    assertThat(paired.pBeyond(1)).isCloseTo(1 - Math.sqrt(12.0 / 14), within(1e-9));
    assertThat(Math.log(paired.interval95(Math.exp(2)).high()))
        .isCloseTo(2 + 4.3027 / Math.sqrt(3), within(1e-3));
    assertThat(welch.standardError()).isCloseTo(Math.sqrt(5.0 / 3), within(1e-9));
    assertThat(welch.degreesOfFreedom()).isCloseTo(50.0 / 17, within(1e-9));
  }

  @Test
  void theIntervalExtendsBeyondAReportedRatioThatOneRunDominates() {
    double[] base = {10, 10, 10, 10, 10, 10, 10, 10, 10, 10};
    double[] other = {10, 10, 10, 10, 10, 10, 10, 10, 10, 100};

    Interval interval =
        RatioEstimate.ofFigures(Design.PAIRED, 9, base, other).interval95().orElseThrow();

    // the logarithms have a standard error of ln(10) / 10, and t is 2.262 for ten pairs
    assertThat(interval.high()).isCloseTo(9 * Math.pow(10, 0.2262), within(0.01));
    assertThat(interval.low()).isLessThan(1);
  }

  /** The limit for coverage is 95%, less three standard errors of the simulation. */
  @ParameterizedTest
  @CsvSource({
    "PAIRED, 3, 0",
    "PAIRED, 3, 0.1",
    "PAIRED, 10, 0",
    "PAIRED, 10, 0.1",
    "UNPAIRED, 3, 0",
    "UNPAIRED, 3, 0.1",
    "UNPAIRED, 10, 0.1"
  })
  void intervalsCoverAndFewResultsClaimADifferenceThatDoesNotExist(
      Design design, int runs, double slowShare) {
    int results = 1500;
    int covered = 0;
    int claims = 0;
    for (int result = 0; result < results; result++) {
      List<List<Difference>> rows = new ArrayList<>();
      for (int test = 0; test < TESTS; test++) {
        double[] base = scores(runs, slowShare);
        double[] other = scores(runs, slowShare);
        double ratio = Sample.of(other).mean() / Sample.of(base).mean();
        RatioEstimate estimate = RatioEstimate.ofFigures(design, ratio, base, other);
        covered += estimate.interval95().orElseThrow().contains(1) ? 1 : 0;
        // under a closed load, the mean and the median follow the throughput
        Difference throughput = new Difference(Metrics.QPS, 1, ratio, estimate, "");
        rows.add(List.of(throughput, throughput, throughput, tail(estimate), tail(estimate)));
      }
      boolean claim =
          Differences.together(rows).stream()
              .map(row -> Change.of(row.get(0)))
              .anyMatch(Change::significant);
      claims += claim ? 1 : 0;
    }

    assertThat((double) covered / results / TESTS).isGreaterThan(0.943);
    assertThat((double) claims / results).isLessThan(0.05);
  }

  /** A percentile that is adjusted together with the rest, but that the summary does not print. */
  private Difference tail(RatioEstimate estimate) {
    return new Difference(Metrics.LATENCY_P99, 1, 1, estimate, "", random.nextDouble());
  }

  /** Log-normal throughputs; a slow run has half of the usual one. */
  private double[] scores(int runs, double slowShare) {
    return IntStream.range(0, runs)
        .mapToDouble(
            run ->
                Math.exp(RUN_CV * random.nextGaussian())
                    * (random.nextDouble() < slowShare ? 0.5 : 1))
        .toArray();
  }
}
