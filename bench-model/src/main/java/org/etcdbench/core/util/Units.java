package org.etcdbench.core.util;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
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

  public static final double BYTES_PER_MEGABIT = 1e6 / Byte.SIZE;

  /** Converts a share of 1 to a percentage. */
  public static final double PERCENT = 100;

  /** From this ratio on, a change is shown as a multiple. */
  public static final double MANY_TIMES = 10;

  private Units() {}

  /** With digit grouping: {@code 12,218}. A fraction below 10 has one decimal: {@code 1.5}. */
  public static String number(double value) {
    if (!Double.isFinite(value)) {
      return "";
    }
    boolean few = Math.abs(value) < 9.95 && value != Math.rint(value);
    return few ? fixed(value, 1) : grouped(value, 0);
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
    return grouped(ms, digits);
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
    if (!Double.isFinite(value)) {
      return "";
    }
    // the same text as from String.format, which takes several times as long
    String size =
        BigDecimal.valueOf(Math.abs(value)).setScale(digits, RoundingMode.HALF_UP).toPlainString();
    return Double.compare(value, 0.0) < 0 ? "-" + size : size;
  }

  /** With a fixed number of decimals and a percent sign. */
  public static String percent(double value, int digits) {
    return Double.isFinite(value) ? fixed(value, digits) + "%" : "";
  }

  /** With at most this many decimals, and no trailing zeros: {@code 99.9}, {@code 50}. */
  public static String trimmed(double value, int digits) {
    return Double.isFinite(value) ? plain(new BigDecimal(fixed(value, digits))) : "";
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

  /** Like {@link #count}, with separators for a number that may be large: {@code 12,500 keys}. */
  public static String groupedCount(long count, String noun) {
    return number(count) + " " + noun + (count == 1 ? "" : "s");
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

  /** With all of its digits, but no trailing zeros or exponent: {@code 2.5}, {@code 100}. */
  public static String plain(double value) {
    return Double.isFinite(value) ? plain(BigDecimal.valueOf(value)) : "";
  }

  private static String plain(BigDecimal value) {
    return value.stripTrailingZeros().toPlainString();
  }

  /** With at most three significant digits: {@code 0.0167}, {@code 1.5}, {@code 12300}. */
  public static String threeDigits(double value) {
    return Double.isFinite(value) ? plain(new BigDecimal(value, new MathContext(3))) : "";
  }

  /** With digit grouping and a fixed number of decimals: {@code 1,204.5}. */
  public static String grouped(double value, int digits) {
    StringBuilder text = new StringBuilder(fixed(value, digits));
    int firstDigit = value < 0 ? 1 : 0;
    int point = text.length() - (digits == 0 ? 0 : digits + 1);
    for (int at = point - 3; at > firstDigit; at -= 3) {
      text.insert(at, ',');
    }
    return text.toString();
  }

  /** A percentage with enough decimals (up to two) to show that it exceeds a limit. */
  public static String percentAbove(double pct, double limitPct) {
    int digits = 0;
    while (digits < 2
        && Double.isFinite(pct)
        && Double.parseDouble(fixed(pct, digits)) <= limitPct) {
      digits++;
    }
    return percent(pct, digits);
  }

  /** A share of 1 as a percentage, with one decimal below 10%: {@code 2.5%}, {@code 40%}. */
  public static String share(double share) {
    return percent(share * PERCENT, share < 0.1 ? 1 : 0);
  }

  /** Milliseconds with about three significant digits: {@code 0.052 ms}, {@code 1.25 ms}. */
  public static String fineMs(double ms) {
    return Double.isFinite(ms) ? fixed(ms, ms < 0.1 ? 3 : ms < 10 ? 2 : 1) + " ms" : "";
  }

  /** A round trip or a sync: {@code 250 µs}, {@code 1.25 ms}. */
  public static String shortTime(long ns) {
    return ns < NS_PER_MS ? fixed(ns / NS_PER_US, 0) + " µs" : fixed(ns / NS_PER_MS, 2) + " ms";
  }

  /** A network rate, in the unit of link speeds: {@code 2.5 Mbit/s}, {@code 1,000 Mbit/s}. */
  public static String bitRate(double bytesPerSec) {
    double megabits = bytesPerSec / BYTES_PER_MEGABIT;
    return Double.isFinite(megabits) ? grouped(megabits, megabits < 10 ? 1 : 0) + " Mbit/s" : "";
  }

  /** Minutes and seconds: {@code 2:40}. */
  public static String minutesAndSeconds(double seconds) {
    long whole = (long) seconds;
    return String.format(Locale.ROOT, "%d:%02d", whole / 60, whole % 60);
  }

  /** Hours, minutes and seconds, as in JMH's progress line: {@code 00:02:40}. */
  public static String clock(Duration duration) {
    long seconds = Math.round(duration.toMillis() / 1000.0);
    return String.format(
        Locale.ROOT, "%02d:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60);
  }

  /** A long time, rounded to at least a minute: {@code 90 min}, {@code 36 h}, {@code 5 days}. */
  public static String period(Duration time) {
    long minutes = Math.max(1, Math.round(time.toSeconds() / 60.0));
    if (minutes < 120) {
      return minutes + " min";
    }
    long hours = Math.round(minutes / 60.0);
    return hours < 72 ? hours + " h" : Math.round(hours / 24.0) + " days";
  }

  /** A time in the largest unit that it fills twice: {@code 90 s}, {@code 3 h}, {@code 5 d}. */
  public static String age(Duration duration) {
    if (duration.toDays() >= 2) {
      return duration.toDays() + " d";
    }
    if (duration.toHours() >= 2) {
      return duration.toHours() + " h";
    }
    return duration.toMinutes() >= 2 ? duration.toMinutes() + " min" : duration.toSeconds() + " s";
  }

  /** A size in decimal units, which etcdctl uses: {@code 20 kB}, {@code 2.1 GB}. */
  public static String decimalBytes(long bytes) {
    if (bytes >= 1e9) {
      return fixed(bytes / 1e9, 1) + " GB";
    }
    return bytes >= 1e6
        ? fixed(bytes / 1e6, bytes < 1e7 ? 1 : 0) + " MB"
        : Math.round(bytes / 1e3) + " kB";
  }

  /** A ratio above 1 as a multiple: {@code 1.025x}, {@code 2.6x}, {@code 13x}. */
  public static String multiple(double ratio) {
    int digits = ratio < 1.05 ? 3 : ratio < 9.95 ? 1 : 0;
    return Double.isFinite(ratio) ? fixed(ratio, digits) + "x" : "";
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
