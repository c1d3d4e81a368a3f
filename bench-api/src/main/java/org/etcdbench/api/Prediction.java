package org.etcdbench.api;

import com.google.common.collect.Streams;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.quorum.SameTests;
import org.etcdbench.report.scaleout.Forecast;
import org.etcdbench.report.scaleout.TargetCheck;
import org.etcdbench.report.summary.FaultTolerance;
import org.etcdbench.report.summary.Objective;

/**
 * The predicted, not measured, performance after a change of membership. Apart from {@link
 * #clients}, the figures are about writes to the leader.
 *
 * <p>Only the library creates this record. Its constructor is not supported API, and can change in
 * any release.
 *
 * @param from the measured test
 * @param members the predicted size
 * @param meanLatencyMs empty if the model does not support it
 * @param throughputPerSec empty if the model or the measured load does not support it
 * @param withheld why the mean or the throughput is empty; empty if neither is
 * @param p99LatencyMs empty for concurrent clients, and if the model does not support it
 * @param newMembers {@code fast} or {@code slow} if the size has a prediction for each; otherwise
 *     empty
 * @param remarks causes, risks, remedies and assumptions of this size, as sentences
 * @param clients what the clients of all members would see, and which members would be slow; only
 *     for the lightest test, and empty if it has concurrent clients or the model does not support
 *     it. Its {@code writes()}, {@code slowestWrites()}, {@code reads()} and {@code slowestReads()}
 *     each have a {@code currentMs()} and a {@code predictedMs()}, and {@code slowMembers()} has
 *     the names.
 */
public record Prediction(
    Row from,
    int members,
    Optional<Estimate> meanLatencyMs,
    Optional<Estimate> throughputPerSec,
    Optional<String> withheld,
    Optional<Estimate> p99LatencyMs,
    String newMembers,
    List<String> remarks,
    Optional<Forecast.Clients> clients) {

  public Prediction {
    remarks = List.copyOf(remarks);
  }

  /**
   * A predicted value, with an interval for the model's error and the variation between runs. Its
   * constructor is not supported API.
   */
  public record Estimate(double value, double low, double high) {}

  /** Returns how many members can fail without losing the quorum. */
  public int toleratedFailures() {
    return FaultTolerance.tolerated(members);
  }

  /**
   * Returns whether the whole interval meets a target, such as {@code p99<50ms}. A latency must
   * also meet it over all members, if {@link #clients} is present.
   *
   * @throws IllegalArgumentException unless it is a target for the mean, p99 or qps of puts
   * @throws InconclusiveException if the figure was not predicted, or its interval includes the
   *     limit
   */
  public boolean meets(String target) {
    TargetCheck check =
        TargetCheck.of(
            Slo.parse(target),
            range(meanLatencyMs),
            range(p99LatencyMs),
            range(throughputPerSec),
            clients,
            from.isOfStoppedResult());
    if (check.verdict() == Objective.Verdict.UNKNOWN) {
      throw new InconclusiveException(
          "cannot tell whether " + members + " members meet " + target + ": " + whyUnknown(check));
    }
    return check.verdict() == Objective.Verdict.MET;
  }

  /** Returns the same test at the predicted size in a result, or empty if it has no valid one. */
  public Optional<Row> measuredIn(Result result) {
    return SameTests.valid(from.details(), members, result.details())
        .map(row -> new Row(result.details(), row));
  }

  /** The remarks are in the order of each test's sizes. */
  static List<Prediction> of(BenchResult result, Forecast forecast, List<List<String>> remarks) {
    return forecast.tests().stream()
        .flatMap(
            test ->
                Streams.zip(
                    test.sizes().stream(),
                    remarks.stream(),
                    (size, ofSize) ->
                        new Prediction(
                            new Row(result, test.row()),
                            size.members(),
                            size.latencyMs().map(Prediction::estimate),
                            size.perSec().map(Prediction::estimate),
                            size.withheld().map(ProgramHints.PLAIN::reword),
                            size.p99Ms().map(Prediction::estimate),
                            size.newMembers(),
                            ofSize.stream().map(ProgramHints.PLAIN::reword).toList(),
                            size.clients())))
        .toList();
  }

  private static String whyUnknown(TargetCheck check) {
    if (check.metButForStop()) {
      return "the measurement was stopped to protect other clients";
    }
    return check.figure().isEmpty()
        ? "the figure was not predicted"
        : "the interval includes the limit";
  }

  static Estimate estimate(Forecast.Range range) {
    return new Estimate(range.value(), range.low(), range.high());
  }

  private static Optional<Forecast.Range> range(Optional<Estimate> estimate) {
    return estimate.map(known -> new Forecast.Range(known.value(), known.low(), known.high()));
  }
}
