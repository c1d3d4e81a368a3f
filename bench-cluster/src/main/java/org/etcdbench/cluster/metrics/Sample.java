package org.etcdbench.cluster.metrics;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One sample line in the Prometheus text format.
 *
 * @param name the metric name, including any histogram suffix
 * @param value may be infinite or NaN
 * @param timestampMs epoch milliseconds; null if absent
 */
record Sample(String name, Map<String, String> labels, double value, @Nullable Long timestampMs) {

  Sample {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
  }
}
