package org.etcdbench.core.util;

/**
 * A stateless source of random numbers, so that request i can be made without requests 0..i−1.
 *
 * <p>Steele, Lea, Flood, "Fast splittable pseudorandom number generators", OOPSLA 2014.
 */
public final class SplitMix64 {
  private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

  private SplitMix64() {}

  /** Returns the generator's output for this seed at an index, which counts from 0. */
  public static long at(long seed, long index) {
    return mix(seed + (index + 1) * GOLDEN_GAMMA);
  }

  /** A number in 0..bound−1; the bias of the remainder is below bound ÷ 2⁶³. */
  public static long below(long bound, long seed, long index) {
    return (at(seed, index) >>> 1) % bound;
  }

  /** The generator's finalizer, a hash that maps no two values to the same result. */
  public static long mix(long value) {
    long z = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }
}
