package org.etcdbench.report.gate;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.StartSpread;

/**
 * The variation between results, as specified by the user. Unspecified values are estimated from
 * earlier results.
 *
 * @param usual the default coefficient of variation, where 0.06 is 6%; empty to estimate it
 * @param byMetric overrides by metric name
 */
public record StartSpreads(OptionalDouble usual, Map<String, Double> byMetric) {
  /** Estimates the variation of every metric from earlier results. */
  public static final StartSpreads MEASURED = new StartSpreads(OptionalDouble.empty(), Map.of());

  public StartSpreads {
    Objects.requireNonNull(usual, "usual is null");
    byMetric = Map.copyOf(byMetric);
    usual.ifPresent(StartSpread.Given::new);
    byMetric.values().forEach(StartSpread.Given::new);
  }

  /**
   * Parses values such as {@code 6%} and {@code latency.p99=15%}.
   *
   * @throws IllegalArgumentException if a value is malformed, zero or duplicated
   */
  public static StartSpreads parse(List<String> texts) {
    MetricPercentages shares = MetricPercentages.parse(texts, "spreads");
    return new StartSpreads(shares.usual(), shares.byMetric());
  }

  /** The specified variation of a metric; empty if it must be estimated. */
  Optional<StartSpread> of(Metric metric) {
    Double own = byMetric.get(metric.name());
    return own != null
        ? Optional.of(new StartSpread.Given(own))
        : usual.stream().mapToObj(share -> (StartSpread) new StartSpread.Given(share)).findFirst();
  }
}
