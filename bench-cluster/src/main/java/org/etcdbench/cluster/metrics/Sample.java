package org.etcdbench.cluster.metrics;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * One sample line in the Prometheus text format.
 *
 * @param name the metric name, including any histogram suffix
 * @param value may be infinite or NaN
 */
record Sample(String name, Map<String, String> labels, double value) {

  Sample {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
  }
}
