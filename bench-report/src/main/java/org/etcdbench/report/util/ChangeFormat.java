package org.etcdbench.report.util;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.function.DoubleFunction;
import org.etcdbench.core.util.Units;

/**
 * Formats a change, its interval and its mark, for every table and chart. All three figures have
 * one unit: percent, or multiples if the change is too large for that.
 *
 * @param ratio figure ÷ baseline; NaN if unknown
 * @param low the lower bound of the ratio's interval; NaN if it has none
 * @param high the upper bound
 */
public record ChangeFormat(double ratio, double low, double high) {
  /** Follows a change that the runs do not confirm, and has no other meaning. */
  public static final String MARK = "?";

  /** The meaning of {@link #MARK}, which sentences use instead of it. */
  public static final String MEANING = "may be noise";

  public static final String LEGEND = "A change marked " + MARK + " " + MEANING + ".";

  /** Two runs can give an astronomical bound, whose digits would only widen a table. */
  private static final double MAX_PCT = 9_999;

  /** Adds the mark to a change unless it is confirmed. */
  public static String marked(String change, boolean confirmed) {
    return confirmed || change.isEmpty() ? change : change + MARK;
  }

  /** Such as {@code -52%} or {@code 13x}; empty if the ratio is unknown. */
  public String change() {
    return text(ratio);
  }

  /** Such as {@code -55% to -48%} or {@code 8.5x to 15x}; empty if there is no interval. */
  public String interval() {
    return interval(this::text);
  }

  /** Like {@link #change}, with a decimal for small changes that are compared with a limit. */
  public String fineChange() {
    return fineText(ratio);
  }

  /** The interval of {@link #fineChange}. */
  public String fineInterval() {
    return interval(this::fineText);
  }

  private String interval(DoubleFunction<String> bound) {
    return Double.isFinite(low) && Double.isFinite(high)
        ? bound.apply(low) + " to " + bound.apply(high)
        : "";
  }

  /** Ignores the interval, so that a change has one spelling with and without it. */
  private boolean inMultiples() {
    return ratio >= Units.MANY_TIMES;
  }

  private String text(double value) {
    if (inMultiples() == value >= Units.MANY_TIMES) {
      return Units.change(value);
    }
    if (!inMultiples()) {
      double pct = 100 * (value - 1);
      return (pct > MAX_PCT ? "over " : "") + Units.signedPercent(Math.min(pct, MAX_PCT), 0);
    }
    // a bound near 1 needs a third digit to show on which side it is
    MathContext digits = new MathContext(value >= 1 && value < 2 ? 3 : 2);
    return BigDecimal.valueOf(value).round(digits).toPlainString() + "x";
  }

  private String fineText(double value) {
    return !inMultiples() && Math.abs(value - 1) < 0.2
        ? Units.signedPercent(100 * (value - 1), 1)
        : text(value);
  }
}
