package org.etcdbench.report.gate;

import static org.etcdbench.core.util.Units.PERCENT;

import java.util.List;
import java.util.Map;
import org.etcdbench.report.metric.DefaultTolerances;
import org.etcdbench.report.metric.Metric;

/**
 * The degradation that the gate allows for each metric.
 *
 * @param usual the default, above 0 and at most 10: 0.05 allows latency × 1.05 or throughput ÷ 1.05
 * @param byMetric overrides by metric name
 * @param given whether the user set {@code usual}, which then replaces the defaults of particular
 *     metrics and tests too
 */
public record Tolerances(double usual, Map<String, Double> byMetric, boolean given) {
  private static final double MAX = 10;

  public Tolerances {
    byMetric = Map.copyOf(byMetric);
    check(usual);
    byMetric.values().forEach(Tolerances::check);
  }

  private static void check(double share) {
    if (!(share > 0 && share <= MAX)) {
      throw new IllegalArgumentException(
          "a tolerance must be > 0% and <= 1000%, got: " + share * PERCENT + "%");
    }
  }

  /**
   * Parses values such as {@code 5%} and {@code latency.p99=10%}.
   *
   * @throws IllegalArgumentException if a value is malformed, out of range or duplicated
   */
  public static Tolerances parse(List<String> texts) {
    MetricPercentages shares = MetricPercentages.parse(texts, "tolerances");
    return new Tolerances(
        shares.usual().orElse(DefaultTolerances.USUAL),
        shares.byMetric(),
        shares.usual().isPresent());
  }

  /**
   * Returns this instance after checking that no override would be silently ignored.
   *
   * @throws IllegalArgumentException if an override names a metric that is not in {@code metrics},
   *     and that the gate does not add to them
   */
  public Tolerances requireGated(List<Metric> metrics) {
    return requireAmong(GateRules.withAdded(metrics));
  }

  Tolerances requireAmong(List<Metric> metrics) {
    List<String> gated = metrics.stream().map(Metric::name).toList();
    byMetric.keySet().stream()
        .filter(name -> !gated.contains(name))
        .sorted()
        .findFirst()
        .ifPresent(
            name -> {
              throw new IllegalArgumentException(
                  name
                      + " has a tolerance but is not checked by the gate; checked metrics: "
                      + String.join(", ", gated));
            });
    return this;
  }

  /** The fraction by which this metric may degrade. */
  public double of(Metric metric) {
    return of(metric, DefaultTolerances.of(metric, usual));
  }

  double of(Metric metric, double byDefault) {
    return byMetric.getOrDefault(metric.name(), given ? usual : byDefault);
  }
}
