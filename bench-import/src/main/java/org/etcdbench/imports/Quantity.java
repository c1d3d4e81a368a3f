package org.etcdbench.imports;

import java.math.BigDecimal;

/**
 * A rounded number.
 *
 * @param value the number in the target unit
 * @param rounding the maximum relative rounding error; 1 if the value is 0
 */
record Quantity(double value, double rounding) {
  private static final double HALF = 0.5;

  /** Multiplies by {@code unit}, and derives the rounding error from the last digit. */
  static Quantity of(BigDecimal number, double unit) {
    double half = HALF * Math.pow(10, -number.scale());
    double value = number.doubleValue();
    return new Quantity(value * unit, value == 0 ? 1 : Math.min(1, half / Math.abs(value)));
  }
}
