package org.etcdbench.report.gate;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.report.metric.Metrics;

/**
 * Shares as people write them: one for all metrics, and others for some.
 *
 * @param usual that for all; empty if there is none
 * @param byMetric others, by the names of metrics
 */
record Shares(OptionalDouble usual, Map<String, Double> byMetric) {
  private static final double PERCENT = 100;
  private static final Pattern FORM =
      Pattern.compile("(?:(?<metric>[a-z0-9_.]+)=)?(?<pct>\\d{1,4}(?:\\.\\d{1,6})?)\\s?%");

  Shares {
    byMetric = Map.copyOf(byMetric);
  }

  /**
   * Reads them.
   *
   * @param texts each a share such as {@code 5%}, or one for a metric: {@code latency.p99=10%}
   * @param noun what they are called
   * @throws IllegalArgumentException if one is neither, or comes twice
   */
  static Shares parse(List<String> texts, String noun) {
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
    return new Shares(usual, byMetric);
  }
}
