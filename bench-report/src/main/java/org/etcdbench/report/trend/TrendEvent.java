package org.etcdbench.report.trend;

import java.util.Objects;

/**
 * A change of environment or settings between two points, which may explain a change in a metric.
 *
 * @param index the index of the first point after the event
 * @param text a description, such as {@code etcd 3.5.16 -> 3.5.30}
 */
public record TrendEvent(int index, String text) {
  public TrendEvent {
    Objects.requireNonNull(text, "text is null");
  }
}
