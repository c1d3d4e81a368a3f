package org.etcdbench.report.trend;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * The value of a series in one result.
 *
 * @param value positive, in the metric's unit
 * @param gitSha etcd's commit; empty if it is unknown
 * @param pair the ratio to the result's reference; empty if it was measured alone
 */
public record TrendPoint(
    String resultId,
    Instant startedAt,
    double value,
    Optional<String> gitSha,
    Optional<PairRatio> pair) {
  public TrendPoint {
    Objects.requireNonNull(resultId, "resultId is null");
    Objects.requireNonNull(startedAt, "startedAt is null");
    if (!(value > 0)) {
      throw new IllegalArgumentException("value must be > 0, got: " + value);
    }
  }

  /** The figure in which changes are sought: the ratio of a pair, or else the value. */
  public double score() {
    return pair.isPresent() ? pair.get().ratio() : value;
  }
}
