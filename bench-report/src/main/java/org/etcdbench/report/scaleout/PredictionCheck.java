package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.InvocationError;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.quorum.ClientFigure;
import org.etcdbench.report.quorum.MeasuredClients;
import org.etcdbench.report.quorum.SameTests;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.summary.Trouble;
import org.etcdbench.report.util.Results;

/**
 * An earlier prediction beside the measurement after the change.
 *
 * @param load the label of the test
 * @param change see {@link Forecast#change}
 * @param measured the same test after the change; may be invalid if {@code clients} is present
 * @param actual empty if the results do not show it
 * @param clients the same load over all members; empty if the later result does not have it
 * @param troubled the later result's tests of this load that fell behind, were stopped or failed
 * @param startSpreads the user's variation between invocations; see {@link Comparison.Row}
 */
public record PredictionCheck(
    String load,
    String change,
    Forecast.Size predicted,
    ScenarioResult measured,
    Optional<ActualChange> actual,
    Optional<MeasuredClients> clients,
    List<ScenarioResult> troubled,
    Map<String, Double> startSpreads) {

  /** How close the predicted change is to the one that was made, the closest first. */
  public enum Resemblance {
    SAME,
    OTHER_LEADER,
    OTHER_MEMBERS
  }

  /**
   * A figure that was both predicted and measured.
   *
   * @param measured in milliseconds, or writes per second
   * @param withinNoise whether the measurement's own interval reaches that of the prediction
   */
  public record Checked(
      Metric metric, Forecast.Range predicted, double measured, boolean withinNoise) {
    public boolean held() {
      return predicted.contains(measured);
    }

    /** Whether the measurement is on the good side of the predicted value. */
    boolean better() {
      return metric.equals(Metrics.QPS)
          ? measured > predicted.value()
          : measured < predicted.value();
    }
  }

  /** A mean latency of the members' clients that was both predicted and measured. */
  public record ClientCheck(
      ClientFigure figure, Forecast.Range predictedMs, double measuredMs, boolean withinNoise) {
    public boolean held() {
      return predictedMs.contains(measuredMs);
    }

    boolean better() {
      return measuredMs < predictedMs.value();
    }
  }

  /** Returns a copy that allows for the variation that a comparison was given. */
  public PredictionCheck in(Comparison comparison) {
    Map<String, Double> given =
        ComparedRows.of(comparison).map(Comparison.Row::startSpreads).findFirst().orElse(Map.of());
    return new PredictionCheck(load, change, predicted, measured, actual, clients, troubled, given);
  }

  /** The interval covers the variation between runs, and that between invocations. */
  private boolean reaches(Forecast.Range range, Metric metric, double value, DoubleStream runs) {
    return range.contains(value)
        || LogEstimate.of(runs.filter(score -> score > 0).toArray())
            .map(
                estimate ->
                    estimate
                        .withError(InvocationError.ofOne(startSpreads, metric))
                        .interval95(value))
            .filter(own -> own.low() <= range.high() && range.low() <= own.high())
            .isPresent();
  }

  private ClientCheck check(ClientFigure figure, Forecast.Range predictedMs, double ms) {
    MeasuredClients all = clients.orElseThrow();
    DoubleStream runsMs =
        all.runs().stream().flatMapToDouble(run -> all.inRun(run.run()).ms(figure).stream());
    return new ClientCheck(
        figure, predictedMs, ms, reaches(predictedMs, Metrics.LATENCY_MEAN, ms, runsMs));
  }

  private Checked check(
      Metric metric, Forecast.Range range, double value, ToDoubleFunction<RunResult> ofRun) {
    DoubleStream runs = measured.measuredRuns().stream().mapToDouble(ofRun);
    return new Checked(metric, range, value, reaches(range, metric, value, runs));
  }

  /** Includes the slowest member if any was predicted or measured to be slow. */
  public List<ClientCheck> clientChecks() {
    if (predicted.clients().isEmpty() || clients.isEmpty()) {
      return List.of();
    }
    Forecast.Clients expected = predicted.clients().get();
    boolean slow = !expected.slowMembers().isEmpty() || !clients.get().slowMembers().isEmpty();
    List<ClientCheck> checks = new ArrayList<>();
    for (ClientFigure figure : ClientFigure.shown(slow)) {
      clients
          .get()
          .ms(figure)
          .ifPresent(
              ms ->
                  checks.add(
                      check(figure, PredictedClients.figure(expected, figure).predictedMs(), ms)));
    }
    return checks;
  }

  /**
   * For writes to the leader: the mean, and the throughput of concurrent clients or else the p99,
   * as far as they are known.
   */
  public List<Checked> figures() {
    if (!Results.hasUsableLatency(measured)) {
      return List.of();
    }
    List<Checked> figures = new ArrayList<>();
    if (!measured.verdict().withholds(Slo.Figure.MEAN)) {
      double meanMs = measured.ok().meanNs() / Units.NS_PER_MS;
      predicted
          .latencyMs()
          .ifPresent(
              range ->
                  figures.add(
                      check(
                          Metrics.LATENCY_MEAN,
                          range,
                          meanMs,
                          run -> run.ok().meanNs() / Units.NS_PER_MS)));
    }
    OptionalDouble p99Ms = Forecast.p99Ms(measured);
    if (ForecastHeadline.concurrent(measured)) {
      predicted
          .perSec()
          .ifPresent(
              range ->
                  figures.add(check(Metrics.QPS, range, measured.okPerSec(), RunResult::okPerSec)));
    } else if (p99Ms.isPresent()) {
      predicted
          .p99Ms()
          .ifPresent(
              range ->
                  figures.add(
                      check(
                          Metrics.LATENCY_P99,
                          range,
                          p99Ms.getAsDouble(),
                          run -> run.ok().percentileNs(99) / Units.NS_PER_MS)));
    }
    return figures;
  }

  /** Whether all of the {@link #figures} are within their intervals; empty if there are none. */
  public Optional<Boolean> held() {
    return figures().stream().map(Checked::held).reduce(Boolean::logicalAnd);
  }

  /** Like {@link #held}, but a figure may miss by as much as its own measurement is uncertain. */
  public Optional<Boolean> withinNoise() {
    return figures().stream().map(Checked::withinNoise).reduce(Boolean::logicalAnd);
  }

  /** Whether the cluster was changed in the predicted way, at least in part. */
  boolean wasAttempted() {
    if (actual.isEmpty() || predicted.assumed().isEmpty()) {
      return false;
    }
    Forecast.Members assumed = predicted.assumed().get();
    if (!assumed.improved().isEmpty()) {
      return actual.get().stillSlow(assumed).size() < assumed.improved().size();
    }
    return !assumed.leaving().isEmpty() || actual.get().leaderMoved();
  }

  /** Counts a change that is not known as the same. */
  public Resemblance resemblance() {
    if (actual.isEmpty() || predicted.assumed().isEmpty()) {
      return Resemblance.SAME;
    }
    Forecast.Members assumed = predicted.assumed().get();
    if (!actual.get().left(assumed).equals(assumed.leaving())
        || !actual.get().stillSlow(assumed).isEmpty()) {
      return Resemblance.OTHER_MEMBERS;
    }
    return actual.get().isLedBy(assumed.leader()) ? Resemblance.SAME : Resemblance.OTHER_LEADER;
  }

  /** Empty unless the later result has latencies to check a prediction from this row against. */
  public static Optional<PredictionCheck> of(
      String load, String change, Forecast.Size predicted, ScenarioResult row, BenchResult after) {
    Optional<MeasuredClients> clients =
        predicted
            .clients()
            .flatMap(any -> MeasuredClients.spreading(row, predicted.members(), after));
    List<ScenarioResult> troubled =
        SameTests.withAnyTarget(row, predicted.members(), after)
            .filter(test -> Trouble.of(test).isPresent())
            .toList();
    return SameTests.all(row, predicted.members(), after)
        .filter(Results::hasUsableLatency)
        .findFirst()
        .or(
            () ->
                clients.flatMap(any -> SameTests.all(row, predicted.members(), after).findFirst()))
        .filter(any -> predicted.latencyMs().isPresent() || clients.isPresent())
        .map(
            later ->
                new PredictionCheck(
                    load,
                    change,
                    predicted,
                    later,
                    ActualChange.between(row, later),
                    clients,
                    troubled,
                    Map.of()));
  }
}
