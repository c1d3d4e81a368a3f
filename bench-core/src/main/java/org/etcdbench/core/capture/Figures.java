package org.etcdbench.core.capture;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import org.etcdbench.core.internal.Units;

/** Figures as profiles have them. */
final class Figures {
  private static final MathContext DIGITS = new MathContext(3);

  private Figures() {}

  /** With three digits that count, which YAML reads as a number: {@code 0.0167}. */
  static String rate(double perSec) {
    return new BigDecimal(perSec).round(DIGITS).stripTrailingZeros().toPlainString();
  }

  /** With digits in groups: {@code 45,210}. */
  static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  /** In the unit that fits. */
  static String bytes(long bytes) {
    return Units.bytes(bytes);
  }
}
