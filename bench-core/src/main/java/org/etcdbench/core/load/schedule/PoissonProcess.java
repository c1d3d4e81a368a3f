package org.etcdbench.core.load.schedule;

import java.util.function.DoublePredicate;

/**
 * A unit-rate Poisson process with O(log n) random access to its n-th arrival. It relies on three
 * properties (Devroye, "Non-Uniform Random Variate Generation", 1986, chapters V and VI):
 *
 * <ul>
 *   <li>The time for k arrivals is Gamma(k), independent of the past. This gives the end of the
 *       first block of 256 arrivals, and of each doubling of that number.
 *   <li>Given the time for 2k arrivals, the first k take a Beta(k, k) fraction. This bisects each
 *       doubling down to single blocks.
 *   <li>Given the time for a block, its gaps are normalized exponential variates.
 * </ul>
 *
 * <p>Each draw uses a random stream keyed by its position, so results do not depend on query order.
 * Times are doubles, which resolve 1/8000 of a mean gap at 10¹² arrivals. Immutable.
 */
final class PoissonProcess {
  private static final int BLOCK_BITS = 8;

  /** Arrivals in a block. */
  static final int BLOCK = 1 << BLOCK_BITS;

  /** Bits in a block number, enough for {@link Schedule#MAX_REQUESTS} arrivals. */
  private static final int LEVELS = 50 - BLOCK_BITS;

  private static final int GAPS = 0;
  private static final int DOUBLING = 64;

  private final long seed;

  /** The time at which 2ᵏ blocks end. */
  private final double[] doublings = new double[LEVELS + 1];

  PoissonProcess(long seed) {
    this.seed = seed;
    Variates random = new Variates();
    doublings[0] = random.at(seed, DOUBLING, 0).gamma(BLOCK);
    for (int k = 0; k < LEVELS; k++) {
      double added = random.at(seed, DOUBLING, k + 1).gamma(arrivals(k));
      doublings[k + 1] = doublings[k] + added;
    }
  }

  /** The arrivals in 2ᵏ blocks. */
  private static double arrivals(int k) {
    return (double) ((long) BLOCK << k);
  }

  /** The block that an arrival is in. */
  static long block(long index) {
    return index >>> BLOCK_BITS;
  }

  /** The number of an arrival within its block. */
  static int inBlock(long index) {
    return (int) index & (BLOCK - 1);
  }

  /** Fills {@code times} with a block's arrivals, using {@code random} as scratch state. */
  void fill(long block, double[] times, Variates random) {
    double begin = begin(block, random);
    double end = begin(block + 1, random);
    random.at(seed, GAPS, block);
    double sum = 0;
    for (int i = 0; i < BLOCK; i++) {
      sum += random.exponential();
      times[i] = sum;
    }
    for (int i = 0; i < BLOCK - 1; i++) {
      times[i] = between(begin, end, times[i] / sum);
    }
    times[BLOCK - 1] = end;
  }

  /** The time at which a block begins, that is, of the last arrival before it. */
  private double begin(long block, Variates random) {
    if (block == 0) {
      return 0;
    }
    int level = Long.SIZE - 1 - Long.numberOfLeadingZeros(block);
    long first = 1L << level;
    double low = doublings[level];
    double high = block == first ? low : doublings[level + 1];
    while (block != first) {
      double middle = middle(low, high, first, level, random);
      level--;
      if (block >= first + (1L << level)) {
        first += 1L << level;
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Returns the time at which half of the 2ˡᵉᵛᵉˡ blocks starting at {@code first} have ended. */
  private double middle(double low, double high, long first, int level, Variates random) {
    return between(low, high, random.at(seed, level, first).beta(arrivals(level - 1)));
  }

  private static double between(double low, double high, double share) {
    return Math.min(low + (high - low) * share, high);
  }

  /**
   * The number of arrivals that a predicate holds for.
   *
   * @param early holds for times up to some instant and for none after it
   */
  long count(DoublePredicate early) {
    int level = 0;
    while (level <= LEVELS && early.test(doublings[level])) {
      level++;
    }
    if (level > LEVELS) {
      return Schedule.MAX_REQUESTS;
    }
    Variates random = new Variates();
    long block = level == 0 ? 0 : lastBegun(level - 1, early, random);
    double[] times = new double[BLOCK];
    fill(block, times, random);
    return (block << BLOCK_BITS) + countFirst(times, early);
  }

  /** Finds the last block in [2^top, 2^(top+1)) whose start time satisfies {@code early}. */
  private long lastBegun(int top, DoublePredicate early, Variates random) {
    long first = 1L << top;
    double low = doublings[top];
    double high = doublings[top + 1];
    for (int level = top; level > 0; level--) {
      double middle = middle(low, high, first, level, random);
      if (early.test(middle)) {
        first += 1L << (level - 1);
        low = middle;
      } else {
        high = middle;
      }
    }
    return first;
  }

  private static int countFirst(double[] times, DoublePredicate early) {
    int count = 0;
    while (count < times.length && early.test(times[count])) {
      count++;
    }
    return count;
  }
}
