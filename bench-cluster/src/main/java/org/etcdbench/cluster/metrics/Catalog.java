package org.etcdbench.cluster.metrics;

import java.util.HashMap;
import java.util.Map;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.EtcdMetric.Scrape;
import org.jspecify.annotations.Nullable;

/** Finds the metric of a sample line, among those that a run stores. */
final class Catalog {
  private static final Map<String, Series> BY_NAME = byName();

  private Catalog() {}

  /** The component of a metric that a sample line holds. */
  enum Part {
    VALUE,
    BUCKET,
    SUM,
    COUNT
  }

  /** The metric and component that a sample name identifies. */
  record Series(EtcdMetric metric, Part part) {}

  /** Looks up a sample name; null if it is not tracked. */
  static @Nullable Series series(String name) {
    return BY_NAME.get(name);
  }

  /** Whether a sample line should be parsed. */
  static boolean wants(String name, boolean zero) {
    Series series = BY_NAME.get(name);
    return series != null && !(zero && series.metric().scrape() == Scrape.SPARSE_COUNTER);
  }

  private static Map<String, Series> byName() {
    Map<String, Series> byName = new HashMap<>();
    for (EtcdMetric metric : EtcdMetric.values()) {
      switch (metric.scrape()) {
        case COUNTER, SPARSE_COUNTER, GAUGE ->
            byName.put(metric.id(), new Series(metric, Part.VALUE));
        case HISTOGRAM -> {
          byName.put(metric + "_bucket", new Series(metric, Part.BUCKET));
          byName.put(metric + "_sum", new Series(metric, Part.SUM));
          byName.put(metric + "_count", new Series(metric, Part.COUNT));
        }
        case DERIVED, IGNORED -> {}
      }
    }
    return byName;
  }
}
