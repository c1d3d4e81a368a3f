package org.etcdbench.report.internal.scaleout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.scaleout.Forecast;

/**
 * An earlier prediction beside the measurement after the change.
 *
 * @param load the label of the test
 * @param change see {@link Forecast#change}
 * @param actual empty if the results do not show it
 */
public record PredictionCheck(
    String load,
    String change,
    Forecast.Size predicted,
    ScenarioResult measured,
    Optional<ActualChange> actual) {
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
   */
  public record Checked(Metric metric, Forecast.Range predicted, double measured) {
    public boolean held() {
      return predicted.low() <= measured && measured <= predicted.high();
    }
  }

  /**
   * The mean, and the throughput of concurrent clients or else the p99, as far as they are known.
   */
  public List<Checked> figures() {
    List<Checked> figures = new ArrayList<>();
    if (!measured.verdict().withholds(Slo.Figure.MEAN)) {
      double meanMs = measured.ok().meanNs() / Units.NS_PER_MS;
      predicted
          .latencyMs()
          .ifPresent(range -> figures.add(new Checked(Metrics.LATENCY_MEAN, range, meanMs)));
    }
    OptionalDouble p99Ms = Forecast.p99Ms(measured);
    if (ForecastHeadline.concurrent(measured)) {
      predicted
          .perSec()
          .ifPresent(range -> figures.add(new Checked(Metrics.QPS, range, measured.okPerSec())));
    } else if (p99Ms.isPresent()) {
      predicted
          .p99Ms()
          .ifPresent(
              range -> figures.add(new Checked(Metrics.LATENCY_P99, range, p99Ms.getAsDouble())));
    }
    return figures;
  }

  /** Whether all of the {@link #figures} are within their intervals; empty if there are none. */
  public Optional<Boolean> held() {
    return figures().stream().map(Checked::held).reduce(Boolean::logicalAnd);
  }

  /** Counts a change that is not known as the same. */
  public Resemblance resemblance() {
    if (actual.isEmpty() || predicted.assumed().isEmpty()) {
      return Resemblance.SAME;
    }
    Forecast.Members assumed = predicted.assumed().get();
    if (!actual.get().left().equals(assumed.leaving())) {
      return Resemblance.OTHER_MEMBERS;
    }
    return actual.get().isLedBy(assumed.leader()) ? Resemblance.SAME : Resemblance.OTHER_LEADER;
  }

  /** The valid test of a result that has the load and data of another, at this size. */
  public static Optional<ScenarioResult> sameTest(
      ScenarioResult row, int members, BenchResult result) {
    return result.scenarios().stream()
        .filter(other -> other.voters() == members && other.verdict().valid())
        .filter(other -> describe(other).equals(describe(row)))
        .findFirst();
  }

  /** A gentle load has one connection for each member, so connections are left out. */
  private static List<Optional<String>> describe(ScenarioResult row) {
    return Stream.of(ScenarioKey.values())
        .filter(key -> key != ScenarioKey.MEMBERS && key != ScenarioKey.CONNS)
        .map(row::key)
        .toList();
  }
}
