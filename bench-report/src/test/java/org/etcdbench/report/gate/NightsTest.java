package org.etcdbench.report.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.Prediction;
import org.etcdbench.report.stats.Predictions;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.stats.RunScores;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;

/**
 * Simulates the nightly gate's error rates, as quoted in {@code docs/reference/validation.md} and
 * {@code bench-jmh/RESULTS.md}. Each result has 5 runs that vary by 3%, and restarts vary by 6%, as
 * measured on loopback.
 */
class NightsTest {
  private static final int NIGHTS = 4000;
  private static final int RUNS = 5;
  private static final double RUN_CV = 0.03;
  private static final double START_CV = 0.06;
  private static final double TOLERANCE = 0.05;
  private static final MetricHistory.Rules RULES =
      new MetricHistory.Rules(Metrics.LATENCY_P50, TOLERANCE, Optional.empty(), 10);

  private final Random random = new Random(20260131);

  @Test
  @QuickSystemTest
  void tenNightsRaiseAFalseAlarmInAtMostTwoOfAHundred() {
    assertThat(alarms(10, 1, START_CV, 1)).isLessThanOrEqualTo(0.02);
  }

  @Test
  void fiveNightsRaiseAFalseAlarmInAtMostTwoOfAHundred() {
    assertThat(alarms(5, 1, START_CV, 1)).isLessThanOrEqualTo(0.02);
  }

  @Test
  @QuickSystemTest
  void leavingOutOutliersKeepsFalseAlarmsRareOnANoisyMachine() {
    assertThat(alarms(13, 1, 0.2, 1)).isLessThanOrEqualTo(0.02);
  }

  @Test
  @QuickSystemTest
  void tenNightsFindALossOfTenPercentWhereStartsDifferByTwo() {
    assertThat(alarms(10, 1, 0.02, 1.1)).isGreaterThanOrEqualTo(0.75);
  }

  /** Shows why results from separate invocations are not compared by their runs alone. */
  @Test
  void runsAloneWouldRaiseAFalseAlarmInOneNightOfFive() {
    double alarms =
        share(
            () -> {
              double[] before = figure(starts(1, START_CV), 1)[0];
              double[] now = figure(starts(1, START_CV), 1)[0];
              return new Family(List.of(Candidates.of(Metrics.LATENCY_P99, before, now, TOLERANCE)))
                  .judge().stream().anyMatch(figure -> figure.verdict() == GateVerdict.REGRESSION);
            });

    assertThat(alarms).isGreaterThan(0.2);
  }

  private interface Night {
    boolean raisesAnAlarm();
  }

  private static double share(Night night) {
    return IntStream.range(0, NIGHTS).filter(i -> night.raisesAnAlarm()).count() / (double) NIGHTS;
  }

  private double alarms(int nights, int figures, double startCv, double trueRatio) {
    return share(() -> raisesAnAlarm(nights, figures, startCv, trueRatio));
  }

  /** Judges the last night. All metrics of a night share the same restart effect. */
  private boolean raisesAnAlarm(int nights, int figures, double startCv, double trueRatio) {
    double[] starts = starts(nights + 1, startCv);
    List<MetricHistory> histories = new ArrayList<>();
    List<List<Double>> tonight = new ArrayList<>();
    for (int figure = 0; figure < figures; figure++) {
      List<Observation> all = new ArrayList<>();
      for (double[] runs : figure(starts, trueRatio)) {
        List<Double> scores = DoubleStream.of(runs).boxed().toList();
        all.add(
            new Observation(
                "" + all.size(),
                Instant.ofEpochSecond(all.size()),
                runs[0],
                scores,
                Prediction.level(scores)));
      }
      histories.add(new MetricHistory(RULES, all.subList(0, nights), Set.of()));
      tonight.add(all.get(nights).scores());
    }
    Replay.run(histories, IntStream.range(0, nights).mapToObj(String::valueOf).toList());
    List<Prediction> predictions =
        IntStream.range(0, figures)
            .mapToObj(i -> histories.get(i).predict(tonight.get(i)))
            .toList();
    Predictions together = new Predictions(predictions, GateRules.ALPHA_OF_RESULTS);
    return IntStream.range(0, figures)
        .anyMatch(
            i -> {
              RatioEstimate estimate = predictions.get(i).estimate();
              RunScores scores = new RunScores("nights", List.of(1.0), List.of(estimate.ratio()));
              Candidate candidate =
                  Candidates.of(RULES.metric(), estimate, scores, startCv, TOLERANCE);
              return Decision.on(candidate, together.adjustedP(i), "").verdict()
                  == GateVerdict.REGRESSION;
            });
  }

  private double[] starts(int nights, double cv) {
    return DoubleStream.generate(() -> 1000 * Math.exp(cv * random.nextGaussian()))
        .limit(nights)
        .toArray();
  }

  private double[][] figure(double[] starts, double trueRatio) {
    double[][] figure = new double[starts.length][];
    for (int night = 0; night < starts.length; night++) {
      double level = starts[night] * (night == starts.length - 1 ? trueRatio : 1);
      figure[night] =
          DoubleStream.generate(() -> level * Math.exp(RUN_CV * random.nextGaussian()))
              .limit(RUNS)
              .toArray();
    }
    return figure;
  }
}
