package org.etcdbench.report.trend;

import static org.etcdbench.core.util.Units.PERCENT;

import java.util.List;
import org.etcdbench.report.compare.RowPattern;
import org.etcdbench.report.metric.Metric;

/**
 * Selects the series to analyze and the thresholds for reporting a change.
 *
 * @param metrics the metrics to analyze for each row
 * @param rows patterns that select rows; empty for all
 * @param pValue the significance level, between 0 and 1 exclusive
 * @param minChangePct the minimum change in either direction, in percent; at least 0
 */
public record TrendSettings(
    List<TrendMetric> metrics, List<RowPattern> rows, double pValue, double minChangePct) {

  /** The same default as in Apache Otava. */
  public static final double DEFAULT_P_VALUE = 0.001;

  /** Histograms have a resolution of 0.1%, so a change of two buckets may be only rounding. */
  public static final double DEFAULT_MIN_CHANGE_PCT = 0.2;

  public TrendSettings {
    metrics = List.copyOf(metrics);
    rows = List.copyOf(rows);
    if (metrics.isEmpty()) {
      throw new IllegalArgumentException("metrics must not be empty");
    }
    if (!(pValue > 0 && pValue < 1)) {
      throw new IllegalArgumentException("p-value must be above 0 and below 1, got: " + pValue);
    }
    if (!(minChangePct >= 0 && Double.isFinite(minChangePct))) {
      throw new IllegalArgumentException("min-change must be >= 0, got: " + minChangePct);
    }
  }

  /** All rows, the default metrics and limits. */
  public static TrendSettings defaults() {
    return new TrendSettings(
        TrendMetric.defaults(), List.of(), DEFAULT_P_VALUE, DEFAULT_MIN_CHANGE_PCT);
  }

  /** Whether a metric may be left out where results lack it: a cost among the default metrics. */
  public boolean optional(Metric metric) {
    return metric.cost().isPresent() && metrics.equals(TrendMetric.defaults());
  }

  Limits limits() {
    return new Limits(Limits.WINDOW_LENGTH, pValue, minChangePct / PERCENT);
  }
}
