package org.etcdbench.core.util;

/** Argument checks that throw an {@link IllegalArgumentException} naming the argument. */
public final class Require {
  private Require() {}

  public static void atLeast(String name, long value, long min) {
    if (value < min) {
      throw invalid(name, ">= " + min, value);
    }
  }

  /** Both bounds are inclusive. */
  public static void inRange(String name, long value, long min, long max) {
    if (value < min || value > max) {
      throw invalid(name, min + ".." + max, value);
    }
  }

  /** Also rejects NaN. */
  public static void nonNegative(String name, double value) {
    if (!(value >= 0)) {
      throw invalid(name, ">= 0", value);
    }
  }

  /** Also rejects NaN. */
  public static void percentage(String name, double value) {
    if (!(value >= 0 && value <= 100)) {
      throw invalid(name, "0..100", value);
    }
  }

  private static IllegalArgumentException invalid(String name, String rule, Object value) {
    return new IllegalArgumentException(name + " must be " + rule + ", got: " + value);
  }
}
