package org.etcdbench.core.capture;

import java.math.BigDecimal;
import java.math.MathContext;

/** Formats numbers for generated profiles. */
final class Figures {
  private static final MathContext DIGITS = new MathContext(3);

  private Figures() {}

  /** Formats a rate as a YAML number with three significant digits: {@code 0.0167}. */
  static String rate(double perSec) {
    return new BigDecimal(perSec).round(DIGITS).stripTrailingZeros().toPlainString();
  }
}
