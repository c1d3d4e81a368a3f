package org.etcdbench.core.workload;

import org.etcdbench.core.util.SplitMix64;

/**
 * Generates Zipf-distributed numbers from a seed and an index. Uses rejection-inversion, which
 * needs no table and rarely retries (W. Hörmann, G. Derflinger, "Rejection-inversion to generate
 * variates from monotone discrete distributions", ACM TOMACS 6.3, 1996). Immutable.
 */
final class Zipf {
  private static final double EXPONENT = 0.99;

  /** The precision of a double's significand. */
  private static final int FRACTION_BITS = 53;

  /** A prime larger than most key spaces. Multiplying by it scatters the ranks. */
  private static final long SCATTER = 2_147_483_647;

  private final long count;
  private final double first;
  private final double last;
  private final double always;

  Zipf(long count) {
    this.count = count;
    this.first = integral(1.5) - 1;
    this.last = integral(count + 0.5);
    this.always = 2 - inverse(integral(2.5) - height(2));
  }

  /** Returns a number in 0..count − 1, with popular values scattered over the range. */
  long at(long seed, long index) {
    return Math.floorMod((rank(seed, index) - 1) * SCATTER, count);
  }

  /** Returns a rank in 1..count, where 1 is the most frequent. */
  long rank(long seed, long index) {
    long draws = SplitMix64.at(seed, index);
    for (long attempt = 0; ; attempt++) {
      double fraction =
          (SplitMix64.at(draws, attempt) >>> (Long.SIZE - FRACTION_BITS))
              / (double) (1L << FRACTION_BITS);
      double area = last + fraction * (first - last);
      double x = inverse(area);
      long rank = Math.max(1, Math.min(count, Math.round(x)));
      if (rank - x <= always || area >= integral(rank + 0.5) - height((double) rank)) {
        return rank;
      }
    }
  }

  private static double height(double x) {
    return Math.exp(-EXPONENT * Math.log(x));
  }

  /** Integrates {@link #height} from 1 to x. */
  private static double integral(double x) {
    return Math.expm1((1 - EXPONENT) * Math.log(x)) / (1 - EXPONENT);
  }

  private static double inverse(double area) {
    return Math.exp(Math.log1p(area * (1 - EXPONENT)) / (1 - EXPONENT));
  }
}
