package org.etcdbench.report.util;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.stream.DoubleStream;

/**
 * Formats a ratio and its interval with enough decimals to distinguish them from 1 and 0. A value
 * that is not finite gives an empty string.
 */
public final class RatioText {
  private static final MathContext TWO_DIGITS = new MathContext(2, RoundingMode.HALF_UP);
  private static final int USUAL = 2;
  private static final int FINER = 3;

  /** Below this value, two decimal places show at most one significant digit. */
  private static final double SMALL = 0.0995;

  private static final double LARGE = 9.995;
  private static final double VERY_LARGE = 99.95;

  private final double ratio;
  private final double low;
  private final double high;
  private final int decimals;

  /** Creates a ratio without a confidence interval. */
  public RatioText(double ratio) {
    this(ratio, Double.NaN, Double.NaN);
  }

  /** Creates a ratio with its confidence interval; both bounds are NaN if it has none. */
  public RatioText(double ratio, double low, double high) {
    this.ratio = ratio;
    this.low = low;
    this.high = high;
    this.decimals = looksLikeOne() ? FINER : USUAL;
  }

  /** Whether the interval excludes 1, but the ratio or a bound would round to 1. */
  private boolean looksLikeOne() {
    return (low > 1 || high < 1)
        && DoubleStream.of(ratio, low, high)
            .anyMatch(value -> digits(value, USUAL).equals(digits(1, USUAL)));
  }

  /** The ratio, such as {@code 0.53x}. */
  public String ratio() {
    return Double.isFinite(ratio) ? digits(ratio, decimals) + "x" : "";
  }

  /** The bounds joined by {@code between}, such as {@code 0.50-0.56}; empty if unknown. */
  public String interval(String between) {
    return Double.isFinite(low) && Double.isFinite(high)
        ? digits(low, decimals) + between + digits(high, decimals)
        : "";
  }

  private static String digits(double value, int decimals) {
    BigDecimal number = BigDecimal.valueOf(value);
    if (value > 0 && value < SMALL) {
      return number.round(TWO_DIGITS).stripTrailingZeros().toPlainString();
    }
    int shown = value < LARGE ? decimals : value < VERY_LARGE ? 1 : 0;
    return number.setScale(shown, RoundingMode.HALF_UP).toPlainString();
  }
}
