package org.etcdbench.report.scaleout;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.report.quorum.MeasuredWrites;
import org.etcdbench.report.scaleout.Forecast.Range;
import org.etcdbench.report.scaleout.RunModel.Resource;
import org.etcdbench.report.stats.LogEstimate;

/** The model of one test of writes to the leader, which combines those of its runs. */
record WriteModel(MeasuredWrites test, List<RunModel> runs, RunModel typical) {
  /** The usual error of the model. No interval is narrower. */
  static final double MODEL_ERROR = 0.2;

  static final int MIN_RUNS_FOR_INTERVAL = 3;

  /** The observed relative error in the model's leader CPU cost per follower. */
  private static final double FOLLOWER_COST_ERROR = 0.6;

  static WriteModel of(MeasuredWrites test, List<RunModel> runs) {
    return new WriteModel(test, runs, modelOf(test.typicalRun(), runs));
  }

  private static RunModel modelOf(QuorumRun run, List<RunModel> runs) {
    return runs.stream()
        .filter(model -> model.run().run().run() == run.run().run())
        .findFirst()
        .orElseThrow();
  }

  /** See {@link RunModel#steady}. */
  WriteModel steady() {
    return of(test, runs.stream().map(RunModel::steady).toList());
  }

  /** The mean over runs, weighted like the measured mean latency. */
  double mean(ToDoubleFunction<RunModel> value) {
    return test.mean(run -> value.applyAsDouble(modelOf(run, runs)));
  }

  double measuredMs() {
    return test.mean(QuorumRun::latencyMs);
  }

  double modelMs() {
    return mean(run -> run.modelMs(run.timings()));
  }

  /** The mean latency after a change of the measured cluster. */
  double predictedMs(UnaryOperator<Quorum> change) {
    return mean(run -> run.predictedMs(change.apply(run.timings())));
  }

  /** The resource that is saturated in most runs; empty if there is none. */
  Optional<Resource> limit(Outcome outcome) {
    List<Resource> limits =
        runs.stream().flatMap(run -> run.limit(outcome.of(run.timings())).stream()).toList();
    return limits.stream()
        .filter(one -> 2 * Collections.frequency(limits, one) >= runs.size())
        .findFirst();
  }

  /**
   * Predicts an outcome.
   *
   * @param measured the same test at the outcome's size, if the result has it
   * @param sameCluster see {@link Forecast.Size#sameCluster}
   * @param tail from {@link #tail}
   * @param remedied the writes that a remedy is for; empty to find no causes
   */
  Forecast.Size predict(
      Outcome outcome,
      Doubts doubts,
      Optional<ScenarioResult> measured,
      List<ScenarioResult> sameCluster,
      Optional<TailModel> tail,
      Optional<WriteLatency> remedied,
      Optional<Forecast.Clients> clients) {
    Optional<Resource> limit = limit(outcome);
    Optional<String> obstacle = doubts.obstacle(outcome);
    Doubt doubt =
        obstacle.isPresent() ? Doubt.NONE : doubts.about(outcome, predictedMs(outcome::of));
    Range latency = latencyMs(outcome, limit, doubt);
    // beside a useful figure for all members, a wide one for the leader does no harm
    boolean useful = clients.isPresent() || doubt.allows(latency, measuredMs());
    Optional<String> withheld = obstacle.or(() -> doubt.reason().filter(any -> !useful));
    Optional<Forecast.Members> assumed = Optional.of(outcome.assumed(typical.timings()));
    if (withheld.isPresent()) {
      return new Forecast.Size(
          outcome.members(),
          Optional.empty(),
          Optional.empty(),
          withheld,
          Optional.empty(),
          outcome.label(),
          Optional.empty(),
          measured,
          assumed,
          Optional.empty(),
          clients,
          sameCluster);
    }
    // Little's law, scaled to the measured throughput
    double scale = test.row().okPerSec() * measuredMs();
    boolean closed = test.row().clients().isPresent();
    return new Forecast.Size(
        outcome.members(),
        Optional.of(latency),
        Optional.of(
                new Range(scale / latency.value(), scale / latency.high(), scale / latency.low()))
            .filter(any -> closed),
        Optional.of(
                "A test at a fixed rate does not show the highest throughput; measure with --saturate.")
            .filter(any -> !closed),
        Optional.of(
            limit
                .filter(one -> one != Resource.SHARED_MACHINE)
                .map(one -> one == Resource.LEADER_CPU ? "leader CPU" : "leader's network link")
                .orElse(Forecast.NO_LIMIT)),
        outcome.label(),
        tail.flatMap(model -> model.p99Ms(outcome, latency, doubt)),
        measured,
        assumed,
        remedied.map(new OutcomeCauses(WriteLatency.toLeader(this), outcome)::find),
        clients,
        sameCluster);
  }

  private Range latencyMs(Outcome outcome, Optional<Resource> limit, Doubt doubt) {
    double predictedMs = predictedMs(outcome::of);
    double cpuError =
        limit.equals(Optional.of(Resource.LEADER_CPU))
            ? FOLLOWER_COST_ERROR * Math.log(predictedMs / measuredMs())
            : 0;
    // the time that the model omits may or may not shrink with the rest
    double residualError =
        Math.max(
            Math.log1p(
                mean(run -> run.endedInStepMs(run.residual(), outcome.of(run.timings())))
                    / predictedMs),
            Math.log(predictedMs / mean(run -> run.scaledMs(outcome.of(run.timings())))));
    double[] ofRuns =
        runs.stream().mapToDouble(run -> run.predictedMs(outcome.of(run.timings()))).toArray();
    double logError =
        Math.hypot(
            Math.hypot(Math.log1p(MODEL_ERROR), cpuError),
            Math.hypot(residualError, runError(ofRuns)));
    return doubt.withOtherCpuUse(
        Minimum.limit(
            doubt.withMisfit(
                new Range(
                    predictedMs,
                    predictedMs / Math.exp(logError),
                    predictedMs * Math.exp(logError))),
            mean(run -> new Minimum(run).toLeaderMs(outcome.of(run.timings())))));
  }

  /** The model of the p99; empty for concurrent clients, and without a measured p99. */
  Optional<TailModel> tail() {
    return Forecast.p99Ms(test.row()).stream()
        .filter(any -> !runs.get(0).concurrent())
        .mapToObj(measuredMs -> new TailModel(this, measuredMs))
        .findFirst();
  }

  /** Half of the 95% interval over runs, on a log scale. */
  static double runError(double[] ofRuns) {
    // the t interval of two runs is 13 standard errors wide, so their own distance stands in for it
    return ofRuns.length < MIN_RUNS_FOR_INTERVAL
        ? Math.abs(Math.log(ofRuns[0] / ofRuns[ofRuns.length - 1]))
        : LogEstimate.of(ofRuns)
            .map(estimate -> estimate.interval95(ofRuns[0]))
            .map(interval -> Math.log(interval.high() / interval.low()) / 2)
            .orElseThrow();
  }
}
