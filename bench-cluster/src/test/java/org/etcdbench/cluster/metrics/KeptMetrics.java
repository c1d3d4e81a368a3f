package org.etcdbench.cluster.metrics;

/** Exposes the metric catalog to tests in other packages. */
public final class KeptMetrics {
  private KeptMetrics() {}

  /** Whether the metric with this key or name is retained in a run's results. */
  public static boolean keeps(String key) {
    String name = key.contains("{") ? key.substring(0, key.indexOf('{')) : key;
    return name.equals(Page.UNAPPLIED)
        || name.equals(Page.HAS_SLOW_WATCHERS)
        || Catalog.all().stream().anyMatch(metric -> metric.name().equals(name));
  }
}
