package org.etcdbench.report.digits;

import org.etcdbench.core.internal.Units;

/**
 * Formats rates, times and changes. A value that is not finite gives an empty string.
 *
 * @deprecated Format numbers with {@link java.text.NumberFormat}, or write whole reports with
 *     {@link org.etcdbench.report.format.ReportFormats}.
 */
@Deprecated(since = "0.1.0")
public final class Amounts {

  private Amounts() {}

  /** Formats with digit grouping ({@code 12,218}), and one decimal for a fraction below 10. */
  public static String number(double value) {
    return Units.number(value);
  }

  /** Milliseconds without the unit: {@code 0.52}, {@code 13.6}, {@code 128}, {@code 1,204}. */
  public static String ms(double ms) {
    return Units.ms(ms);
  }

  /** A time with its unit: {@code 13.6 ms}, {@code 1.2 s}. */
  public static String time(double ms) {
    return Units.time(ms);
  }

  /** A margin of error: {@code 12%} or {@code >100%}. */
  public static String error(double pct) {
    return Units.error(pct);
  }

  /** A ratio as a change: {@code -52%}, {@code +8%}, {@code 13x}. */
  public static String change(double ratio) {
    return Units.change(ratio);
  }
}
