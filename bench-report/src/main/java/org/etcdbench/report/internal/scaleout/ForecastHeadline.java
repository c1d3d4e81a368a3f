package org.etcdbench.report.internal.scaleout;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.scaleout.Forecast;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.HeadlineChange.Side;

/** The predicted changes: in throughput for concurrent clients, and otherwise in mean latency. */
public final class ForecastHeadline {
  private ForecastHeadline() {}

  /** One change for each prediction that is not withheld. */
  public static List<HeadlineChange> of(Forecast forecast) {
    return forecast.tests().stream()
        .flatMap(test -> test.sizes().stream().flatMap(size -> of(forecast, test, size).stream()))
        .toList();
  }

  /** Empty if the prediction is withheld. */
  public static Optional<HeadlineChange> of(
      Forecast forecast, Forecast.Test test, Forecast.Size size) {
    return size.latencyMs().map(latencyMs -> change(forecast, test, size, latencyMs));
  }

  /** Whether a test is about throughput rather than latency. */
  public static boolean concurrent(ScenarioResult row) {
    return row.clients().orElse(1) > 1;
  }

  private static HeadlineChange change(
      Forecast forecast, Forecast.Test test, Forecast.Size size, Forecast.Range latencyMs) {
    double measuredMs = test.measuredMs();
    // with a fixed number of clients, throughput is inversely proportional to the mean latency
    boolean concurrent = concurrent(test.row());
    return new HeadlineChange(
        "Writes to the leader"
            + (size.newMembers().isEmpty() ? "" : ", if new members are " + size.newMembers()),
        test.load(),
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
