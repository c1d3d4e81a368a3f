package org.etcdbench.report.metric;

/** The short names of metrics in tables and sentences. */
public final class MetricNames {
  private MetricNames() {}

  /** The display name of a metric, such as {@code p99}. */
  public static String of(Metric metric) {
    if (metric.unit() == Metric.Unit.NS) {
      return metric.name().replace("latency.", "").replace('.', ' ');
    }
    return isCapacity(metric) || metric.cost().isPresent() ? metric.name() : "requests/s";
  }

  public static boolean isCapacity(Metric metric) {
    return "capacity".equals(metric.name());
  }
}
