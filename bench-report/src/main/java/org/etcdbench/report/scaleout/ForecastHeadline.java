package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.quorum.ClientFigure;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.HeadlineChange.Side;

/** The predicted changes: in throughput for concurrent clients, and otherwise in mean latency. */
final class ForecastHeadline {
  private ForecastHeadline() {}

  /**
   * One change for each prediction of writes to the leader that is not withheld, and then one for
   * each prediction of writes over all members.
   */
  static List<HeadlineChange> of(Forecast forecast) {
    List<HeadlineChange> toLeader = new ArrayList<>();
    List<HeadlineChange> overAll = new ArrayList<>();
    for (Forecast.Test test : forecast.tests()) {
      for (Forecast.Size size : test.sizes()) {
        of(forecast, test, size).ifPresent(toLeader::add);
        size.clients()
            .ifPresent(
                clients ->
                    overAll.add(
                        change(
                            forecast,
                            test,
                            size,
                            new Writes(
                                ClientFigure.WRITES.subject(),
                                load(clients),
                                clients.writes().currentMs(),
                                clients.writes().predictedMs()))));
      }
    }
    return Stream.concat(toLeader.stream(), overAll.stream()).toList();
  }

  private record Writes(String name, String load, double currentMs, Forecast.Range predictedMs) {}

  /** Such as {@code 50/s}. */
  static String load(Forecast.Clients clients) {
    return Units.number(Math.round(clients.writesPerSec())) + "/s";
  }

  /** Empty if the prediction is withheld. */
  static Optional<HeadlineChange> of(Forecast forecast, Forecast.Test test, Forecast.Size size) {
    return size.latencyMs()
        .map(
            ms ->
                change(
                    forecast,
                    test,
                    size,
                    new Writes("Writes to the leader", test.load(), test.measuredMs(), ms)));
  }

  /** Whether a test is about throughput rather than latency. */
  static boolean concurrent(ScenarioResult row) {
    return row.clients().orElse(1) > 1;
  }

  private static HeadlineChange change(
      Forecast forecast, Forecast.Test test, Forecast.Size size, Writes writes) {
    double measuredMs = writes.currentMs();
    Forecast.Range latencyMs = writes.predictedMs();
    // with a fixed number of clients, throughput is inversely proportional to the mean latency
    boolean concurrent = concurrent(test.row());
    return new HeadlineChange(
        writes.name()
            + (size.newMembers().isEmpty() ? "" : ", if new members are " + size.newMembers()),
        writes.load(),
        test.row().scenario(),
        concurrent ? Metrics.QPS : Metrics.LATENCY_MEAN,
        concurrent ? measuredMs / latencyMs.value() : latencyMs.value() / measuredMs,
        Optional.of(
            concurrent
                ? new Interval(measuredMs / latencyMs.high(), measuredMs / latencyMs.low())
                : new Interval(latencyMs.low() / measuredMs, latencyMs.high() / measuredMs)),
        decision(measuredMs, latencyMs),
        HeadlineChange.Basis.PREDICTED,
        test.row().runCount(),
        HeadlineChange.Quantity.LATENCY_MS,
        new Side(Integer.toString(forecast.members()), measuredMs),
        new Side(Integer.toString(size.members()), latencyMs.value()));
  }

  private static Change.Kind decision(double measuredMs, Forecast.Range latencyMs) {
    if (latencyMs.low() > measuredMs) {
      return Change.Kind.WORSE;
    }
    return latencyMs.high() < measuredMs ? Change.Kind.BETTER : Change.Kind.UNCLEAR;
  }
}
