package org.etcdbench.report.gate;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.Prediction;
import org.etcdbench.report.stats.RunScores;
import org.etcdbench.report.stats.StartSpread;

/**
 * A nightly job that checks one latency, with 5 runs in each result.
 *
 * @param noise the standard deviation of a night's logarithm
 * @param drift that of a second part, of which each night keeps 90% from the night before
 */
record SimulatedJob(Random random, double noise, double drift) {
  private static final MetricHistory.Rules RULES =
      new MetricHistory.Rules(Metrics.LATENCY_P50, 0.05, Optional.empty(), 10);
  private static final double KEPT = 0.9;
  private static final int RUNS = 5;

  /** Draws nights whose true latency has the given factor. */
  List<Observation> nights(int count, IntToDoubleFunction factor) {
    List<Observation> nights = new ArrayList<>();
    double slow = drift * random.nextGaussian();
    for (int night = 0; night < count; night++) {
      slow = KEPT * slow + Math.sqrt(1 - KEPT * KEPT) * drift * random.nextGaussian();
      double value = factor.applyAsDouble(night) * Math.exp(slow + noise * random.nextGaussian());
      List<Double> scores =
          DoubleStream.generate(() -> value * Math.exp(noise / 2 * random.nextGaussian()))
              .limit(RUNS)
              .boxed()
              .toList();
      nights.add(
          new Observation(
              "" + night, Instant.ofEpochSecond(night), value, scores, Prediction.level(scores)));
    }
    return nights;
  }

  /** Whether each night fails. Those that collect the baseline cannot. */
  static List<Boolean> failures(List<Observation> nights, Set<String> accepted) {
    MetricHistory history = new MetricHistory(RULES, nights, accepted);
    List<Boolean> failed = new ArrayList<>();
    for (Observation night : nights) {
      failed.add(
          failed.size() >= StartSpread.LEAST_RESULTS
              && fails(history, night, accepted.contains(night.result())));
      Replay.run(List.of(history), List.of(night.result()));
    }
    return failed;
  }

  private static boolean fails(MetricHistory history, Observation night, boolean accepted) {
    Prediction prediction = history.predict(night.scores());
    RunScores scores = new RunScores("nights", List.of(1.0), List.of(night.value()));
    Candidate candidate =
        Candidates.of(RULES.metric(), prediction.estimate(), scores, 0, RULES.tolerance());
    return Decision.onResult(candidate, prediction.p(), history.continuesLoss(prediction), accepted)
            .verdict()
        == GateVerdict.REGRESSION;
  }
}
