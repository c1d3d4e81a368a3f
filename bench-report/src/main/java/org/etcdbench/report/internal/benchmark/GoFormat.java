package org.etcdbench.report.internal.benchmark;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Formats numbers as Go does. */
final class GoFormat {
  /** {@code %g} uses an exponent below 10^-4 and from 10^6. */
  private static final int MIN_PLAIN_EXPONENT = -4;

  private static final int MAX_PLAIN_EXPONENT = 5;
  private static final long NS_PER_MINUTE = TimeUnit.MINUTES.toNanos(1);

  private GoFormat() {}

  /** {@code %.4f}, which rounds the binary value. */
  static String fourDecimals(double value) {
    return new BigDecimal(value).setScale(4, RoundingMode.HALF_EVEN).toPlainString();
  }

  /** {@code %g}. */
  static String shortest(double value) {
    BigDecimal digits = BigDecimal.valueOf(value).stripTrailingZeros();
    int exponent = digits.precision() - digits.scale() - 1;
    return exponent >= MIN_PLAIN_EXPONENT && exponent <= MAX_PLAIN_EXPONENT
        ? digits.toPlainString()
        : digits.movePointLeft(exponent).toPlainString()
            + String.format(Locale.ROOT, "e%+03d", exponent);
  }

  /** {@code time.Duration.String}, below one hour. */
  static String duration(long ns) {
    if (ns >= NS_PER_MINUTE) {
      return ns / NS_PER_MINUTE + "m" + scaled(ns % NS_PER_MINUTE, 9) + "s";
    }
    if (ns == 0 || ns >= 1_000_000_000) {
      return scaled(ns, 9) + "s";
    }
    if (ns >= 1_000_000) {
      return scaled(ns, 6) + "ms";
    }
    return ns >= 1_000 ? scaled(ns, 3) + "µs" : ns + "ns";
  }

  private static String scaled(long value, int decimals) {
    return BigDecimal.valueOf(value, decimals).stripTrailingZeros().toPlainString();
  }
}
