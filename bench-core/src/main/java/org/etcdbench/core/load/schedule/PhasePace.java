package org.etcdbench.core.load.schedule;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import org.etcdbench.core.scenario.Phase;

/**
 * Maps request counts to times for a list of phases, skipping the pauses between them.
 *
 * <p>Cumulative counts are computed as exact decimals, so that with constant arrivals each phase
 * gets exactly its ∫λ requests.
 */
final class PhasePace implements Pace {
  private final PhaseRamp[] ramps;

  /** The cumulative request count Λ at the start of each phase. */
  private final double[] begins;

  /** The index of each phase's first request: its starting count, rounded up. */
  private final long[] firstIndexes;

  /** Each phase's first request index minus its starting count, in [0, 1). */
  private final double[] leads;

  private final double total;
  private final long requestCount;

  PhasePace(List<Phase> phases) {
    int n = phases.size();
    ramps = new PhaseRamp[n];
    begins = new double[n];
    firstIndexes = new long[n];
    leads = new double[n];
    BigDecimal reached = BigDecimal.ZERO;
    for (int i = 0; i < n; i++) {
      BigDecimal whole = reached.setScale(0, RoundingMode.CEILING);
      begins[i] = reached.doubleValue();
      firstIndexes[i] = whole.longValueExact();
      leads[i] = whole.subtract(reached).doubleValue();
      ramps[i] = new PhaseRamp(phases.get(i));
      reached = reached.add(requests(phases.get(i)));
    }
    total = reached.doubleValue();
    requestCount = reached.setScale(0, RoundingMode.CEILING).longValueExact();
  }

  /** Integrates the rate over the phase. */
  private static BigDecimal requests(Phase phase) {
    BigDecimal seconds = BigDecimal.valueOf(phase.length().toNanos(), 9);
    return BigDecimal.valueOf(phase.fromPerSec())
        .add(BigDecimal.valueOf(phase.toPerSec()))
        .multiply(seconds)
        .multiply(new BigDecimal("0.5"));
  }

  @Override
  public long ns(double requests) {
    int i = lastAtMost(requests);
    return ramps[i].ns(requests - begins[i]);
  }

  /** Returns the time of an index below {@link #requestCount}, choosing its phase exactly. */
  long ns(long requests) {
    int i = lastAtMost(requests);
    return ramps[i].ns(requests - firstIndexes[i] + leads[i]);
  }

  @Override
  public double total() {
    return total;
  }

  /** Returns the total request count, rounded up. */
  long requestCount() {
    return requestCount;
  }

  private int lastAtMost(double requests) {
    int low = 0;
    int high = begins.length - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (begins[middle] <= requests) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  private int lastAtMost(long requests) {
    int low = 0;
    int high = firstIndexes.length - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (firstIndexes[middle] <= requests) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }
}
