package org.etcdbench.report.digits;

import org.etcdbench.core.internal.Units;

/**
 * Formats decimals independently of the locale. A non-finite value gives an empty string.
 *
 * @deprecated Format numbers with {@link java.text.NumberFormat}, or write whole reports with
 *     {@link org.etcdbench.report.format.ReportFormats}.
 */
@Deprecated(since = "0.1.0")
public final class Decimals {
  public static final double NS_PER_US = 1e3;

  public static final double NS_PER_MS = 1e6;

  private Decimals() {}

  public static String format(double value, int digits) {
    return Units.fixed(value, digits);
  }

  public static String percent(double value, int digits) {
    return Units.percent(value, digits);
  }

  /** A percentage with a sign, unless it rounds to zero. */
  public static String signedPercent(double value, int digits) {
    return Units.signedPercent(value, digits);
  }

  /** A count with its noun: {@code 1 run}, {@code 3 runs}. */
  public static String count(long number, String noun) {
    return Units.count(number, noun);
  }

  /** The decimal places for a column of milliseconds, chosen to suit its smallest value. */
  public static int forMs(double... column) {
    return Units.decimalsForMs(column);
  }

  /** The decimal places for a column of rates, chosen to suit its smallest value. */
  public static int forRate(double... column) {
    return Units.decimalsForRate(column);
  }
}
