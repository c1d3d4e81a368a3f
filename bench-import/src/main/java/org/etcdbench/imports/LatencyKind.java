package org.etcdbench.imports;

import java.util.Optional;

/**
 * A latency statistic: the mean, minimum, maximum or a quantile.
 *
 * @param permille 1..999 for a quantile, otherwise 0
 */
record LatencyKind(Statistic statistic, int permille) {
  private static final int PERMILLE_DIGITS = 3;

  static final LatencyKind MEAN = new LatencyKind(Statistic.MEAN, 0);
  static final LatencyKind MIN = new LatencyKind(Statistic.MIN, 0);
  static final LatencyKind MAX = new LatencyKind(Statistic.MAX, 0);
  static final LatencyKind MEDIAN = quantile(500);

  enum Statistic {
    MEAN,
    MIN,
    MAX,
    QUANTILE
  }

  /** Parses a percentile's digits: {@code 999} is p99.9, and {@code 100} is the maximum. */
  static Optional<LatencyKind> ofDigits(String digits) {
    if (digits.equals("100")) {
      return Optional.of(MAX);
    }
    return digits.length() > PERMILLE_DIGITS
        ? Optional.empty()
        : Optional.of(quantile(Integer.parseInt((digits + "000").substring(0, PERMILLE_DIGITS))));
  }

  static LatencyKind quantile(int permille) {
    return new LatencyKind(Statistic.QUANTILE, permille);
  }
}
