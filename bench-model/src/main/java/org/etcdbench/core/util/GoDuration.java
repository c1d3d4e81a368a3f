package org.etcdbench.core.util;

import static org.etcdbench.core.util.Units.NS_PER_MS;
import static org.etcdbench.core.util.Units.NS_PER_S;
import static org.etcdbench.core.util.Units.NS_PER_US;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * A duration as Go writes it: {@code 1m2.5s}, {@code 152.3ms}, {@code 40µs}. Each setting accepts a
 * subset of these forms.
 */
public final class GoDuration {
  /** Go writes the micro sign; other tools use the Greek letter mu. */
  private static final Map<String, Long> NS_PER_UNIT =
      Map.of(
          "h", 3_600_000_000_000L,
          "m", 60_000_000_000L,
          "s", 1_000_000_000L,
          "ms", 1_000_000L,
          "us", 1_000L,
          "\u00b5s", 1_000L,
          "\u03bcs", 1_000L,
          "ns", 1L);

  /** A longer value is corrupt, and could overflow a sum. */
  private static final BigDecimal MAX_NS = BigDecimal.valueOf(Duration.ofDays(365).toNanos());

  /** The time to parse a number grows with the square of its length. */
  private static final int MAX_CHARS = 100;

  private GoDuration() {}

  /** Parses a duration of at most one year to nanoseconds; empty if the text is invalid. */
  public static Optional<Long> parseNs(String text) {
    return exactNs(text)
        .map(ns -> ns.setScale(0, RoundingMode.HALF_UP))
        .filter(ns -> ns.abs().compareTo(MAX_NS) <= 0)
        .map(BigDecimal::longValue);
  }

  /** Parses a duration to nanoseconds without rounding; empty if the text is invalid. */
  public static Optional<BigDecimal> exactNs(String text) {
    boolean negative = text.startsWith("-");
    int at = negative ? 1 : 0;
    BigDecimal ns = BigDecimal.ZERO;
    do {
      int unit = at;
      while (unit < text.length() && inNumber(text.charAt(unit))) {
        unit++;
      }
      int end = unit;
      while (end < text.length() && !inNumber(text.charAt(end))) {
        end++;
      }
      Long unitNs = NS_PER_UNIT.get(text.equals("0") ? "s" : text.substring(unit, end));
      if (unitNs == null || end > MAX_CHARS) {
        return Optional.empty();
      }
      try {
        ns = ns.add(new BigDecimal(text.substring(at, unit)).multiply(BigDecimal.valueOf(unitNs)));
      } catch (NumberFormatException e) {
        return Optional.empty();
      }
      at = end;
    } while (at < text.length());
    return Optional.of(negative ? ns.negate() : ns);
  }

  private static boolean inNumber(char c) {
    return c == '.' || (c >= '0' && c <= '9');
  }

  /** Formats nanoseconds as Go's {@code time.Duration} does. */
  public static String format(long ns) {
    if (ns == 0 || ns >= NS_PER_S) {
      Duration time = Duration.ofNanos(ns);
      String hours = time.toHours() == 0 ? "" : time.toHours() + "h";
      String minutes = time.toMinutes() == 0 ? "" : time.toMinutesPart() + "m";
      return hours + minutes + scaled(time.minusMinutes(time.toMinutes()).toNanos(), 9) + "s";
    }
    if (ns >= NS_PER_MS) {
      return scaled(ns, 6) + "ms";
    }
    return ns >= NS_PER_US ? scaled(ns, 3) + "µs" : ns + "ns";
  }

  private static String scaled(long value, int decimals) {
    return BigDecimal.valueOf(value, decimals).stripTrailingZeros().toPlainString();
  }
}
