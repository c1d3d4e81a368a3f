package org.etcdbench.cluster.metrics;

import java.util.stream.Stream;
import org.etcdbench.core.result.EtcdMetric;

/** Lets a test check that its samples could come from a real run. */
public final class KeptMetrics {
  private KeptMetrics() {}

  /** Whether the metric with this key or name is retained in a run's results. */
  public static boolean keeps(String key) {
    return Stream.of(EtcdMetric.values())
        .anyMatch(metric -> metric.hasKey(key) && metric.scrape() != EtcdMetric.Scrape.IGNORED);
  }
}
