package org.etcdbench.report.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Simulates the gate's error rates, as quoted in {@code bench-jmh/RESULTS.md}. Unless a test sets
 * others, it has 5 runs per side, 4% variation between runs and a 5% tolerance.
 */
@QuickSystemTest
class OperatingPointsTest {
  private static final int NIGHTS = 4000;
  private static final int RUNS = 5;
  private static final double CV = 0.04;
  private static final double TOLERANCE = 0.05;
  private static final int ROWS = 14;

  private final Random random = new Random(20260131);

  @Test
  void raisesAFalseAlarmInAtMostTwoNightsOfAHundred() {
    assertThat(alarms(1, 1)).isLessThanOrEqualTo(0.02);
  }

  @Test
  void findsALossOfTenPercentInAtLeastThreeNightsOfFour() {
    assertThat(alarms(1, 1.1)).isGreaterThanOrEqualTo(0.75);
  }

  @Test
  void sixFiguresTogetherRaiseAFalseAlarmInAtMostFiveNightsOfAHundred() {
    assertThat(alarms(6, 1)).isLessThanOrEqualTo(0.05);
  }

  @Test
  void fourteenRowsOfTwoFiguresRaiseAFalseAlarmInAtMostFiveNightsOfAHundred() {
    assertThat(alarms(night -> rows(ROWS, row -> 1))).isLessThanOrEqualTo(0.05);
  }

  @Test
  void findsARowOfFourteenThatTakesTwiceAsLongInAtLeastNineNightsOfTen() {
    assertThat(alarms(night -> rows(ROWS, row -> row == 3 ? 2 : 1))).isGreaterThanOrEqualTo(0.9);
  }

  @Test
  void findsALossOfTenPercentThatAllOfFourteenRowsShareInAtLeastThreeNightsOfFour() {
    assertThat(alarms(night -> rows(ROWS, row -> 1.1))).isGreaterThanOrEqualTo(0.75);
  }

  @Test
  void rowsThatDidNotChangeRaiseNoMoreFalseAlarmsBesideSomeThatDid() {
    double unchanged =
        share(
            night -> {
              List<Candidate> rows = rows(ROWS, row -> row < ROWS / 2 ? 1.5 : 1);
              List<GatedFigure> figures = new Family(rows).judge();
              return figures.subList(ROWS, figures.size()).stream()
                  .anyMatch(figure -> figure.verdict() == GateVerdict.REGRESSION);
            });

    assertThat(unchanged).isLessThanOrEqualTo(0.05);
  }

  /**
   * Checks the table of runs per side, which uses {@code -Doracle.seeds=400}. The limit is 80%,
   * less three standard errors of the simulation.
   */
  @ParameterizedTest
  @CsvSource({
    "2, 5, 5", "2, 10, 5", "2, 20, 5",
    "4, 5, 13", "4, 10, 5", "4, 20, 5",
    "10, 5, 80", "10, 10, 21", "10, 20, 7",
    "20, 5, 320", "20, 10, 84", "20, 20, 23"
  })
  void findsALossInFourComparisonsOfFiveWithEnoughRuns(double cvPct, double lossPct, int runs) {
    int comparisons = Integer.getInteger("oracle.seeds", 15);
    double tolerance = Math.min(TOLERANCE, lossPct / 100 / 2);
    int found = 0;
    for (int i = 0; i < comparisons; i++) {
      double[] base = runs(1000, cvPct / 100, runs);
      double[] other = runs(1000 * (1 + lossPct / 100), cvPct / 100, runs);
      found += fails(List.of(Candidates.of(Metrics.LATENCY_P99, base, other, tolerance))) ? 1 : 0;
    }

    assertThat((double) found / comparisons)
        .isGreaterThanOrEqualTo(0.8 - 3 * Math.sqrt(0.8 * 0.2 / comparisons));
  }

  /** The fraction of nights on which at least one metric is reported as a regression. */
  private double alarms(int figures, double trueRatio) {
    return alarms(night -> family(figures, trueRatio));
  }

  private static double alarms(IntFunction<List<Candidate>> family) {
    return share(night -> fails(family.apply(night)));
  }

  private static boolean fails(List<Candidate> family) {
    return new Family(family)
        .judge().stream().anyMatch(figure -> figure.verdict() == GateVerdict.REGRESSION);
  }

  private static double share(IntPredicate nights) {
    return (double) IntStream.range(0, NIGHTS).filter(nights).count() / NIGHTS;
  }

  /** Generates a throughput and a correlated percentile for each row. */
  private List<Candidate> rows(int rows, IntToDoubleFunction trueRatio) {
    List<Candidate> figures = new ArrayList<>();
    for (int row = 0; row < rows; row++) {
      double ratio = trueRatio.applyAsDouble(row);
      double[] base = runs(1000);
      double[] other = runs(1000 * ratio);
      figures.add(Candidates.of(Metrics.QPS, throughput(base), throughput(other), TOLERANCE));
      figures.add(Candidates.of(Metrics.LATENCY_P99, quantile(base), quantile(other), TOLERANCE));
    }
    return figures;
  }

  private static double[] throughput(double[] latencies) {
    return DoubleStream.of(latencies).map(latency -> 1e6 / latency).toArray();
  }

  private double[] quantile(double[] latencies) {
    return DoubleStream.of(latencies)
        .map(latency -> latency * 3 * Math.exp(CV / 2 * random.nextGaussian()))
        .toArray();
  }

  private List<Candidate> family(int figures, double trueRatio) {
    return IntStream.range(0, figures)
        .mapToObj(
            figure ->
                Candidates.of(Metrics.LATENCY_P99, runs(1000), runs(1000 * trueRatio), TOLERANCE))
        .toList();
  }

  private double[] runs(double median) {
    return runs(median, CV, RUNS);
  }

  private double[] runs(double median, double cv, int count) {
    return DoubleStream.generate(() -> median * Math.exp(cv * random.nextGaussian()))
        .limit(count)
        .toArray();
  }
}
