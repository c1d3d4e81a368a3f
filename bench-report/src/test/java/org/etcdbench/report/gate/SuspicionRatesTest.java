package org.etcdbench.report.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.Prediction;
import org.etcdbench.report.stats.Predictions;
import org.etcdbench.report.stats.RunScores;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Simulates how often a night is marked as suspicious or fails, as quoted in {@code
 * docs/reference/validation.md} and {@code bench-jmh/RESULTS.md}. Each night draws 7 runs of each
 * test from a measured {@code cluster-size} result, and scales their times by that night's drift.
 */
class SuspicionRatesTest {
  private static final Path MEASURED =
      Path.of("../bench-model/src/test/results/20261220T081150Z-cluster-size");
  private static final int SERIES = Integer.getInteger("suspicion.series", 500);

  /** The thresholds were chosen with seed 1. */
  private static final long SEED = Long.getLong("suspicion.seed", 20270105);

  private static final int RUNS = 7;
  private static final GateRules RULES =
      new GateRules(GateRules.DEFAULT_METRICS, Tolerances.parse(List.of()), 0.001);

  /** One metric of one test, with its score in each measured run. */
  private record Source(int test, Metric metric, List<Double> scores) {}

  /**
   * How nights differ.
   *
   * @param drift the standard deviation of the logarithm of a night's speed
   * @param shared whether all tests of a night drift together
   */
  private record Machine(int earlierNights, double drift, boolean shared) {}

  private final Random random = new Random(SEED);
  private final List<Source> sources = new ArrayList<>();
  private final int tests;

  SuspicionRatesTest() throws IOException {
    BenchResult measured = ResultStore.load(MEASURED);
    tests = measured.scenarios().size();
    for (int test = 0; test < tests; test++) {
      ScenarioResult row = measured.scenarios().get(test);
      for (Metric metric : GateRules.DEFAULT_METRICS) {
        if (GatedRow.inEveryRun(metric, row)) {
          sources.add(new Source(test, metric, metric.supportedOverRuns(row)));
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"10, 0, true", "10, 0.03, true", "10, 0.1, true", "10, 0.1, false", "5, 0.1, true"})
  @SystemTest
  void atMostOneOfTenUnchangedNightsIsMarkedOrFails(int nights, double drift, boolean shared) {
    assertThat(noticed(new Machine(nights, drift, shared), 1)).isLessThanOrEqualTo(0.1);
  }

  @Test
  @SystemTest
  void eightOfTenSlowdownsOfAThirdAreNoticedDespiteTenPercentOfDrift() {
    assertThat(noticed(new Machine(10, 0.1, true), 1.35)).isGreaterThanOrEqualTo(0.8);
  }

  private double noticed(Machine machine, double slowdown) {
    int failed = 0;
    int marked = 0;
    for (int i = 0; i < SERIES; i++) {
      GateReport report = lastNight(machine, slowdown);
      failed += report.verdict() == GateVerdict.REGRESSION ? 1 : 0;
      marked += Suspicion.of(report).isPresent() ? 1 : 0;
    }
    System.out.printf(
        "%s, times x %s: %d failed and %d marked of %d%n",
        machine, slowdown, failed, marked, SERIES);
    return (double) (failed + marked) / SERIES;
  }

  private GateReport lastNight(Machine machine, double slowdown) {
    int earlier = machine.earlierNights();
    List<List<Observation>> nights = new ArrayList<>();
    for (int night = 0; night <= earlier; night++) {
      nights.add(night(night, machine, night == earlier ? slowdown : 1));
    }
    List<MetricHistory> histories = new ArrayList<>();
    for (int i = 0; i < sources.size(); i++) {
      int source = i;
      Metric metric = sources.get(i).metric();
      histories.add(
          new MetricHistory(
              new MetricHistory.Rules(
                  metric, RULES.tolerances().of(metric), Optional.empty(), earlier),
              nights.stream().limit(earlier).map(night -> night.get(source)).toList(),
              Set.of()));
    }
    Replay.run(histories, IntStream.range(0, earlier).mapToObj(String::valueOf).toList());
    return judge(histories, nights.get(earlier));
  }

  /** The metrics of a test come from the same runs, so they stay correlated. */
  private List<Observation> night(int night, Machine machine, double slowdown) {
    double common = random.nextGaussian();
    List<Observation> figures = new ArrayList<>();
    for (int test = 0; test < tests; test++) {
      double drift = machine.drift() * (machine.shared() ? common : random.nextGaussian());
      double[] draws = random.doubles(RUNS).toArray();
      for (Source source : sources) {
        if (source.test() == test) {
          List<Double> scores = scores(source, draws, slowdown * Math.exp(drift));
          double level = Prediction.level(scores);
          figures.add(
              new Observation(
                  "" + night, Instant.ofEpochSecond(night), Math.exp(level), scores, level));
        }
      }
    }
    return figures;
  }

  private static List<Double> scores(Source source, double[] draws, double timeFactor) {
    double factor = source.metric().equals(Metrics.QPS) ? 1 / timeFactor : timeFactor;
    boolean memory = source.metric().equals(Metrics.MEMORY_RESIDENT);
    List<Double> scores = new ArrayList<>();
    for (double draw : draws) {
      scores.add(
          source.scores().get((int) (draw * source.scores().size())) * (memory ? 1 : factor));
    }
    return scores;
  }

  private static GateReport judge(List<MetricHistory> histories, List<Observation> tonight) {
    List<Prediction> predictions =
        IntStream.range(0, histories.size())
            .mapToObj(i -> histories.get(i).predict(tonight.get(i).scores()))
            .toList();
    Predictions together = new Predictions(predictions, GateRules.ALPHA_OF_RESULTS);
    List<GatedFigure> figures = new ArrayList<>();
    for (int i = 0; i < histories.size(); i++) {
      Candidate candidate = candidate(histories.get(i), predictions.get(i), tonight.get(i));
      Decision decision = Decision.on(candidate, together.adjustedP(i), "");
      figures.add(
          new GatedFigure(
              candidate, together.adjustedP(i), decision.verdict(), "", null, null, null));
    }
    return new GateReport(
        "earlier",
        "tonight",
        "cluster-size",
        RULES,
        figures,
        List.of(),
        null,
        List.of(),
        List.of("earlier"),
        List.of(),
        List.of(),
        LossStatus.NONE);
  }

  private static Candidate candidate(
      MetricHistory history, Prediction prediction, Observation tonight) {
    Level level = history.level();
    return new Candidate(
        new GatedRow("test", "test", false, List.of(), List.of(), false, false),
        new Difference(
            history.rules().metric(), level.value(), tonight.value(), prediction.estimate(), ""),
        prediction.estimate(),
        new RunScores(
            history.settled().ids(),
            history.settled().results().stream().map(Observation::value).toList(),
            List.of(tonight.value())),
        Double.NaN,
        history.rules().tolerance());
  }
}
