package org.etcdbench.core.capture;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import org.etcdbench.core.internal.Units;

/** Formats numbers for generated profiles. */
final class Figures {
  private static final MathContext DIGITS = new MathContext(3);

  private Figures() {}

  /** Formats a rate as a YAML number with three significant digits: {@code 0.0167}. */
  static String rate(double perSec) {
    return new BigDecimal(perSec).round(DIGITS).stripTrailingZeros().toPlainString();
  }

  /** Formats a count with thousands separators: {@code 45,210}. */
  static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  static String bytes(long bytes) {
    return Units.bytes(bytes);
  }
}
