package org.etcdbench.report.scaleout;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.UnaryOperator;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.report.quorum.ClientFigure;
import org.etcdbench.report.quorum.MeasuredClients;
import org.etcdbench.report.scaleout.Forecast.Range;

/** Predicts what the clients of all members will see, from a light test of writes to the leader. */
final class ClientForecaster {
  /** The model's errors, and the least one in milliseconds; see docs/reference/method.md. */
  private static final double WRITE_ERROR = 0.25;

  private static final double READ_ERROR = 0.35;
  private static final double ERROR_MS = 2;

  /**
   * Latency jumps once a member needs longer for a sync than the next write takes to arrive, so an
   * interval also covers syncs that are this much slower or faster than assumed.
   */
  private static final double SYNC_FACTOR = 1.1;

  private final WriteModel model;
  private final Doubts doubts;
  private final double writesPerSec;
  private final Optional<MeasuredClients> measured;
  private final IdentityHashMap<RunModel, ClientModel> runs = new IdentityHashMap<>();

  /** One client has no rate that would stay the same, so it is replaced by the gentle load. */
  ClientForecaster(Doubts doubts, BenchResult result) {
    this.doubts = doubts;
    this.model = doubts.model();
    ScenarioResult row = model.test().row();
    boolean oneClient = row.clients().isPresent();

    this.writesPerSec = oneClient ? BuiltInProfiles.GENTLE_REQUESTS_PER_SEC : row.okPerSec();
    this.measured =
        MeasuredClients.spreading(row, row.voters(), result)
            .filter(all -> all.row().verdict().valid())
            .or(() -> MeasuredClients.of(row));
    for (RunModel run : model.runs()) {
      Quorum.Traffic traffic = run.timings().traffic();
      runs.put(
          run,
          new ClientModel(
              run,
              oneClient ? new Quorum.Traffic(traffic.randomPerSec(), writesPerSec) : traffic,
              measured.map(all -> all.inRun(run.run().run().run())),
              result.environment().etcdVersion()));
    }
  }

  /** The mean latency of writes over all members. */
  WriteLatency writes() {
    return new WriteLatency(
        model, "Writes", (run, cluster) -> predictedMs(ClientFigure.WRITES, run, cluster));
  }

  private double predictedMs(ClientFigure figure, RunModel run, Quorum cluster) {
    return Objects.requireNonNull(runs.get(run)).predictedMs(figure, cluster);
  }

  /** The mean of writes over all members in the measured cluster; exact if it was measured. */
  Range currentWritesMs(Outcome unchanged) {
    return currentMs(ClientFigure.WRITES, unchanged);
  }

  /** The p99 of those writes, or else its bounds. */
  Range currentP99Ms(Outcome unchanged, Optional<Range> toLeaderMs) {
    return measured.filter(MeasuredClients::writesThroughAll).stream()
        .flatMap(all -> Forecast.p99Ms(all.row()).stream().mapToObj(Range::exactly))
        .findFirst()
        .orElseGet(
            () ->
                TargetCheck.p99Bounds(
                    currentMs(ClientFigure.SLOWEST_WRITES, unchanged), toLeaderMs));
  }

  private Range currentMs(ClientFigure figure, Outcome unchanged) {
    Forecast.Figure same = figure(figure, unchanged, doubt(unchanged));
    return same.measured() ? Range.exactly(same.currentMs()) : same.predictedMs();
  }

  private Doubt doubt(Outcome outcome) {
    return doubts.about(outcome, writes().meanMs(outcome::of));
  }

  /** Empty if the doubt about this outcome leaves open whether writes would change. */
  Optional<Forecast.Clients> predict(Outcome outcome) {
    if (doubts.obstacle(outcome).isPresent()) {
      return Optional.empty();
    }
    Doubt doubt = doubt(outcome);
    Forecast.Figure writes = figure(ClientFigure.WRITES, outcome, doubt);
    if (!doubt.allows(writes.predictedMs(), writes.currentMs())) {
      return Optional.empty();
    }
    Quorum after = outcome.of(model.typical().timings());
    List<String> slowMembers =
        Objects.requireNonNull(runs.get(model.typical()))
            .modeledWrites(after)
            .muchWorse(SlowMembers.in(List.of(after)));
    return Optional.of(
        new Forecast.Clients(
            writesPerSec,
            writes,
            figure(ClientFigure.SLOWEST_WRITES, outcome, doubt),
            figure(ClientFigure.READS, outcome, doubt),
            figure(ClientFigure.SLOWEST_READS, outcome, doubt),
            slowMembers,
            new OutcomeCauses(writes(), outcome).find(writes())));
  }

  private Forecast.Figure figure(ClientFigure figure, Outcome outcome, Doubt doubt) {
    OptionalDouble measuredMs =
        measured.stream().flatMapToDouble(all -> all.ms(figure).stream()).findFirst();
    return new Forecast.Figure(
        measuredMs.orElseGet(() -> model.mean(run -> predictedMs(figure, run, run.timings()))),
        measuredMs.isPresent(),
        doubt.withOtherCpuUse(range(figure, outcome, doubt)));
  }

  private Range range(ClientFigure figure, Outcome outcome, Doubt doubt) {
    double ms = model.mean(run -> predictedMs(figure, run, outcome.of(run.timings())));
    double[] ofRuns =
        model.runs().stream()
            .mapToDouble(run -> predictedMs(figure, run, outcome.of(run.timings())))
            .toArray();
    double modelError = Math.max(figure.isOfWrites() ? WRITE_ERROR : READ_ERROR, ERROR_MS / ms);
    double logError = Math.hypot(Math.log1p(modelError), WriteModel.runError(ofRuns));
    Range range =
        doubt.withMisfit(
            new Range(
                ms,
                ms / Math.exp(Math.hypot(logError, syncError(figure, outcome, 1 / SYNC_FACTOR))),
                ms * Math.exp(Math.hypot(logError, syncError(figure, outcome, SYNC_FACTOR)))));
    // the minimum of reads consists of round trips, whose errors are as long as a short one
    return figure.isOfWrites()
        ? Minimum.limit(
            range, model.mean(run -> new Minimum(run).ms(figure, outcome.of(run.timings()))))
        : range;
  }

  /** The change on a log scale if all syncs took this multiple of their time. */
  private double syncError(ClientFigure figure, Outcome outcome, double factor) {
    RunModel run = model.typical();
    Quorum after = outcome.of(run.timings());
    UnaryOperator<Quorum> scaled = all -> all.map(one -> one.withSync(factor * one.syncMs()));
    return Math.log(
        predictedMs(figure, run, scaled.apply(after)) / predictedMs(figure, run, after));
  }
}
