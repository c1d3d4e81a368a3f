package org.etcdbench.report.gate;

import static org.etcdbench.core.util.Units.PERCENT;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.report.metric.Metrics;

/**
 * A default percentage and per-metric overrides, stored as fractions.
 *
 * @param usual the default; empty if not given
 * @param byMetric overrides by metric name
 */
record MetricPercentages(OptionalDouble usual, Map<String, Double> byMetric) {
  private static final Pattern FORM =
      Pattern.compile("(?:(?<metric>[a-z0-9_.]+)=)?(?<pct>\\d{1,4}(?:\\.\\d{1,6})?)\\s?%");

  MetricPercentages {
    byMetric = Map.copyOf(byMetric);
  }

  /**
   * Parses values such as {@code 5%} and {@code latency.p99=10%}.
   *
   * @param noun the plural name of the values, for error messages
   * @throws IllegalArgumentException if a value is malformed or duplicated
   */
  static MetricPercentages parse(List<String> texts, String noun) {
    OptionalDouble usual = OptionalDouble.empty();
    Map<String, Double> byMetric = new LinkedHashMap<>();
    for (String text : texts) {
      Matcher matcher = FORM.matcher(text.strip());
      if (!matcher.matches()) {
        throw new IllegalArgumentException(
            "must be a percentage such as 5%, or a metric and percentage such as latency.p99=10%, got: '"
                + text
                + "'");
      }
      double share = Double.parseDouble(matcher.group("pct")) / PERCENT;
      String metric = matcher.group("metric");
      boolean twice;
      if (metric == null) {
        twice = usual.isPresent();
        usual = OptionalDouble.of(share);
      } else {
        twice = byMetric.put(Metrics.byName(metric).name(), share) != null;
      }
      if (twice) {
        throw new IllegalArgumentException(
            "two " + noun + " are set for the same metric; the second is '" + text + "'");
      }
    }
    return new MetricPercentages(usual, byMetric);
  }
}
