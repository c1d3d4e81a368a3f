package org.etcdbench.report.trend;

import java.time.Instant;
import java.util.Objects;

/**
 * The value of a series in one result.
 *
 * @param value positive, in the metric's unit
 */
public record TrendPoint(String resultId, Instant startedAt, double value) {
  public TrendPoint {
    Objects.requireNonNull(resultId, "resultId is null");
    Objects.requireNonNull(startedAt, "startedAt is null");
    if (!(value > 0)) {
      throw new IllegalArgumentException("value must be > 0, got: " + value);
    }
  }
}
