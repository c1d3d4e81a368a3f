package org.etcdbench.report.gate;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RankLimit;

/**
 * The metrics and limits that the gate checks.
 *
 * @param metrics at least one; each must define whether higher or lower is better. With {@link
 *     #DEFAULT_METRICS}, a test at a fixed rate is also checked for the latencies that it supports.
 * @param tolerances the allowed degradation; may name only checked metrics
 * @param maxErrorRate the fraction of requests that may fail: 0.001 is 0.1%
 */
public record GateRules(List<Metric> metrics, Tolerances tolerances, double maxErrorRate) {
  public static final List<Metric> DEFAULT_METRICS =
      List.of(Metrics.QPS, Metrics.LATENCY_P99, Metrics.CPU, Metrics.MEMORY_RESIDENT);

  public static final double DEFAULT_MAX_ERROR_RATE = 0.001;

  /** The latencies that can join the default metrics; see {@link Checks}. */
  static final List<Metric> ADDED_METRICS =
      List.of(Metrics.LATENCY_MEAN, Metrics.LATENCY_P50, Metrics.LATENCY_P90);

  /** The family-wise significance level for interleaved runs. */
  static final double ALPHA = RankLimit.ALPHA;

  /** The two-sided, family-wise significance level for comparisons with earlier results. */
  static final double ALPHA_OF_RESULTS = 0.02;

  public GateRules {
    metrics = List.copyOf(metrics);
    Objects.requireNonNull(tolerances, "tolerances is null");
    if (metrics.isEmpty()) {
      throw new IllegalArgumentException("there must be at least one metric");
    }
    for (Metric metric : metrics) {
      boolean ratio = metric.unit() != Metric.Unit.COUNT && metric.unit() != Metric.Unit.PERCENT;
      if (metric.better() == Metric.Better.NEITHER || !ratio) {
        throw new IllegalArgumentException(
            metric.name()
                + " cannot be gated as a ratio; errors have a separate limit (--max-error-rate)");
      }
    }
    if (metrics.stream().distinct().count() < metrics.size()) {
      throw new IllegalArgumentException("a metric is listed twice");
    }
    tolerances.requireGated(metrics);
    if (!(maxErrorRate >= 0 && maxErrorRate <= 1)) {
      throw new IllegalArgumentException("maxErrorRate must be 0..1, got: " + maxErrorRate);
    }
  }

  /** Every metric that can be checked if these are asked for. */
  static List<Metric> withAdded(List<Metric> metrics) {
    return metrics.equals(DEFAULT_METRICS)
        ? Stream.concat(metrics.stream(), ADDED_METRICS.stream()).toList()
        : metrics;
  }
}
