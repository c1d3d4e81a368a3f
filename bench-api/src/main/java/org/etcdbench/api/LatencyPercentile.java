package org.etcdbench.api;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/** Any percentile of the response time, as a metric that follows the rules of the usual ones. */
record LatencyPercentile(double percent) {
  private static final BigDecimal ALL = BigDecimal.valueOf(100);

  private static final NavigableMap<Double, Metric> USUAL =
      new TreeMap<>(
          Map.of(
              50.0, Metrics.LATENCY_P50,
              90.0, Metrics.LATENCY_P90,
              99.0, Metrics.LATENCY_P99,
              99.9, Metrics.LATENCY_P999,
              100.0, Metrics.LATENCY_MAX));

  LatencyPercentile {
    if (!(percent > 0 && percent < 100)) {
      throw new IllegalArgumentException(
          "a percentile must be above 0 and below 100, such as 99.9, got: " + percent);
    }
  }

  /** A verdict withholds only the usual percentiles, so the nearest ones stand for this one. */
  List<Metric> neighbors() {
    return Stream.of(USUAL.floorEntry(percent), USUAL.ceilingEntry(percent))
        .filter(Objects::nonNull)
        .map(Map.Entry::getValue)
        .toList();
  }

  Metric metric(ScenarioResult row) {
    // decimal arithmetic, because 100 - 99.9 is not 0.1 in doubles
    BigDecimal below = BigDecimal.valueOf(percent).stripTrailingZeros();
    long leastOk =
        ALL.multiply(BigDecimal.valueOf(Metrics.LEAST_BEYOND_QUANTILE))
            .divide(below.min(ALL.subtract(below)), 0, RoundingMode.CEILING)
            .min(BigDecimal.valueOf(Long.MAX_VALUE))
            .longValue();
    String name = "latency.p" + below.toPlainString();
    return new Metric(
        name,
        Metric.Unit.NS,
        Metric.Better.LOWER,
        leastOk,
        // an imported row has no histogram, but may state a percentile with one decimal
        measured ->
            below.scale() <= 1
                ? measured.response().quantileNs(below.movePointRight(1).intValue())
                : row.ok().percentileNs(percent),
        name,
        Metric.Aggregation.QUANTILE,
        null);
  }
}
