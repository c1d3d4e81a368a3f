package org.etcdbench.core.internal;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.stream.DoubleStream;

/**
 * Unit conversions, and the number formats of all text for people. Formats ignore the locale, and
 * return an empty string for a value that is not finite.
 */
public final class Units {
  public static final double NS_PER_US = 1e3;
  public static final double NS_PER_MS = 1e6;
  public static final double NS_PER_S = 1e9;
  public static final double MS_PER_S = 1e3;
  public static final double BYTES_PER_MB = 1e6;
  public static final double BYTES_PER_KIB = 1 << 10;
  public static final double BYTES_PER_MIB = 1 << 20;
  public static final double BYTES_PER_GIB = 1 << 30;

  private static final double PERCENT = 100;

  /** From this ratio on, a change is shown as a multiple. */
  private static final double MANY_TIMES = 10;

  private Units() {}

  /** With digit grouping: {@code 12,218}. A fraction below 10 has one decimal: {@code 1.5}. */
  public static String number(double value) {
    if (!Double.isFinite(value)) {
      return "";
    }
    boolean few = Math.abs(value) < 9.95 && value != Math.rint(value);
    return String.format(Locale.ROOT, few ? "%.1f" : "%,.0f", value);
  }

  public static String number(long count) {
    return number((double) count);
  }

  /** Milliseconds without the unit: {@code 0.52}, {@code 13.6}, {@code 128}, {@code 1,204}. */
  public static String ms(double ms) {
    if (!Double.isFinite(ms)) {
      return "";
    }
    int digits = ms >= 99.95 ? 0 : ms >= 0.995 ? 1 : ms >= 0.0995 || ms == 0 ? 2 : 3;
    return String.format(Locale.ROOT, "%,." + digits + "f", ms);
  }

  /** A time with its unit: {@code 13.6 ms}, {@code 1.2 s}. */
  public static String time(double ms) {
    return ms >= MS_PER_S ? ms(ms / MS_PER_S) + " s" : ms(ms) + (Double.isFinite(ms) ? " ms" : "");
  }

  /** A margin of error: {@code 12%} or {@code >100%}. */
  public static String error(double pct) {
    return pct > PERCENT ? ">100%" : percent(pct, 0);
  }

  /** A ratio as a change: {@code -52%}, {@code +8%}, {@code 13x}. */
  public static String change(double ratio) {
    if (!Double.isFinite(ratio)) {
      return "";
    }
    if (ratio >= MANY_TIMES) {
      return number(ratio) + "x";
    }
    double pct = PERCENT * (ratio - 1);
    boolean fine = Math.abs(pct) < 0.95 || pct < -99;
    return signedPercent(pct, fine ? 1 : 0);
  }

  /** With a fixed number of decimals. */
  public static String fixed(double value, int digits) {
    return Double.isFinite(value) ? String.format(Locale.ROOT, "%." + digits + "f", value) : "";
  }

  /** With a fixed number of decimals and a percent sign. */
  public static String percent(double value, int digits) {
    return Double.isFinite(value) ? fixed(value, digits) + "%" : "";
  }

  /** With at most this many decimals, and no trailing zeros: {@code 99.9}, {@code 50}. */
  public static String trimmed(double value, int digits) {
    return Double.isFinite(value)
        ? new BigDecimal(fixed(value, digits)).stripTrailingZeros().toPlainString()
        : "";
  }

  /** With a fixed number of decimals, and a sign unless it rounds to zero. */
  public static String signed(double value, int digits) {
    String size = fixed(Math.abs(value), digits);
    return size.isEmpty() || size.equals(fixed(0, digits)) ? size : (value > 0 ? "+" : "-") + size;
  }

  /** A percentage with a sign, unless it rounds to zero. */
  public static String signedPercent(double value, int digits) {
    return Double.isFinite(value) ? signed(value, digits) + "%" : "";
  }

  /** A count with its noun: {@code 1 run}, {@code 3 runs}. */
  public static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** A size in the largest binary unit that fits: {@code 256 B}, {@code 1.5 GiB}. */
  public static String bytes(long bytes) {
    long size = Math.abs(bytes);
    if (size < BYTES_PER_KIB) {
      return bytes + " B";
    }
    if (size < BYTES_PER_MIB) {
      return fixed(bytes / BYTES_PER_KIB, 1) + " KiB";
    }
    return size < BYTES_PER_GIB
        ? fixed(bytes / BYTES_PER_MIB, 1) + " MiB"
        : fixed(bytes / BYTES_PER_GIB, 1) + " GiB";
  }

  /**
   * Converts sizes in the syntax of profiles and ids, such as {@code 300MiB}, to {@code 300 MiB}.
   */
  public static String spaced(String sizes) {
    return sizes.replaceAll("(?<=\\d)(?=([KMG]i)?B\\b)", " ");
  }

  /** The decimal places for a column of milliseconds, chosen to suit its smallest value. */
  public static int decimalsForMs(double... column) {
    double least = least(column);
    if (least > 0 && least < 0.01) {
      return 6;
    }
    if (least < 10) {
      return 3;
    }
    return least < 100 ? 2 : 1;
  }

  /** The decimal places for a column of rates, chosen to suit its smallest value. */
  public static int decimalsForRate(double... column) {
    return least(column) < 10_000 ? 1 : 0;
  }

  private static double least(double... column) {
    return DoubleStream.of(column).filter(Double::isFinite).min().orElse(0);
  }
}
