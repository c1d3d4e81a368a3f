package org.etcdbench.core.run.steady;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;

/** Tests throughput, mean response time and error rate for drift. */
final class DriftRule {
  /** The shortest window that the test can judge. */
  static final int MIN_SECONDS = 10;

  private DriftRule() {}

  static void checkTolerance(double tolerance) {
    if (!(tolerance > 0 && tolerance < 1)) {
      throw new IllegalArgumentException("tolerance must be > 0 and < 1, got: " + tolerance);
    }
  }

  static Finding check(SteadySeries window, double tolerance) {
    List<Drift> drifts =
        List.of(
            Drift.relative("throughput", window.throughputPerSec()),
            Drift.relative("mean response time", window.meanResponseNs()),
            Drift.absolute("error rate", window.badShare()));
    List<Drift> broken = drifts.stream().filter(drift -> !drift.within(tolerance)).toList();
    String allowed = percent(tolerance);
    String over = "over " + window.seconds() + " s, ";
    return broken.isEmpty()
        ? new Finding(true, over + sentence(drifts) + "; all within " + allowed)
        : new Finding(false, over + sentence(broken) + "; the tolerance is " + allowed);
  }

  private static String sentence(List<Drift> drifts) {
    return drifts.stream().map(Drift::evidence).collect(Collectors.joining("; "));
  }

  private static String percent(double share) {
    return BigDecimal.valueOf(share).movePointRight(2).stripTrailingZeros().toPlainString() + "%";
  }
}
