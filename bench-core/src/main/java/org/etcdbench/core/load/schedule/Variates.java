package org.etcdbench.core.load.schedule;

import org.etcdbench.core.util.SplitMix64;

/**
 * Draws random variates from a stream that can be reseeded without allocating.
 *
 * <p>Uses {@link StrictMath}, so that results are identical on all machines. Not thread-safe.
 */
final class Variates {
  private static final double UNIT = 0x1.0p-53;

  private long stream;
  private long drawn;

  /** Selects the stream identified by a seed, a kind of draw and a position. */
  Variates at(long seed, int kind, long position) {
    stream = SplitMix64.at(SplitMix64.at(seed, kind), position);
    drawn = 0;
    return this;
  }

  /** Uniform in the open interval (0, 1). */
  double uniform() {
    return ((SplitMix64.at(stream, drawn++) >>> 11) + 0.5) * UNIT;
  }

  /** Exponential with mean 1, above 0. */
  double exponential() {
    return -StrictMath.log(uniform());
  }

  /** Standard normal, by Marsaglia's polar method (SIAM Review 6(3), 1964). */
  double normal() {
    while (true) {
      double x = 2 * uniform() - 1;
      double y = 2 * uniform() - 1;
      double r = x * x + y * y;
      if (r < 1 && r > 0) {
        return x * Math.sqrt(-2 * StrictMath.log(r) / r);
      }
    }
  }

  /**
   * Draws from Gamma(shape, 1) for shape ≥ 1: the time for that many unit-rate arrivals.
   *
   * <p>Marsaglia and Tsang, "A simple method for generating gamma variables", ACM TOMS 26(3), 2000.
   * Uses w = v − 1, because v loses precision for large shapes.
   */
  double gamma(double shape) {
    double d = shape - 1.0 / 3;
    double c = 1 / Math.sqrt(9 * d);
    while (true) {
      double x = normal();
      double cx = c * x;
      double w = cx * (3 + cx * (3 + cx));
      if (w > -1 && StrictMath.log(uniform()) < x * x / 2 + d * (StrictMath.log1p(w) - w)) {
        return d + d * w;
      }
    }
  }

  /** Draws from Beta(shape, shape): the relative time of the middle of 2·shape arrivals. */
  double beta(double shape) {
    double left = gamma(shape);
    return left / (left + gamma(shape));
  }
}
