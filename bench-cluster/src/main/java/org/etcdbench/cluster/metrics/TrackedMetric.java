package org.etcdbench.cluster.metrics;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The definition of a tracked metric.
 *
 * @param name the exported name, without histogram suffixes
 * @param kind the actual behavior; etcd declares some counters as gauges
 * @param labels the labels that distinguish its series, sorted by name
 * @param zeros whether to keep series whose value is zero
 */
record TrackedMetric(String name, Kind kind, List<String> labels, boolean zeros) {

  enum Kind {
    COUNTER,
    GAUGE,
    HISTOGRAM
  }

  /** The key of a series: name and labels. */
  String key(Map<String, String> of) {
    if (labels.isEmpty()) {
      return name;
    }
    return labels.stream()
        .filter(of::containsKey)
        .map(label -> label + "=" + of.get(label))
        .collect(Collectors.joining(",", name + "{", "}"));
  }
}
