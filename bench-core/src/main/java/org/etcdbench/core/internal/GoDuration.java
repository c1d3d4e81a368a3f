package org.etcdbench.core.internal;

import java.util.Optional;

/** A duration as Go writes it: {@code 1m2.5s}, {@code 152.3ms}, {@code 40µs}. */
public final class GoDuration {
  /** One year. A longer value is corrupt, and could overflow a sum. */
  private static final double MAX_NS = 365 * 86_400e9;

  private GoDuration() {}

  /** Parses a duration to nanoseconds; empty if the text is invalid. */
  public static Optional<Long> parseNs(String text) {
    boolean negative = text.startsWith("-");
    int at = negative ? 1 : 0;
    double ns = 0;
    do {
      int unit = at;
      while (unit < text.length() && inNumber(text.charAt(unit))) {
        unit++;
      }
      int end = unit;
      while (end < text.length() && !inNumber(text.charAt(end))) {
        end++;
      }
      ns += number(text, at, unit) * (text.equals("0") ? 0 : unitNs(text.substring(unit, end)));
      at = end;
    } while (at < text.length());
    return ns <= MAX_NS ? Optional.of(Math.round(negative ? -ns : ns)) : Optional.empty();
  }

  private static boolean inNumber(char c) {
    return c == '.' || (c >= '0' && c <= '9');
  }

  /** Avoids {@code Double.parseDouble}, which takes 5% of the time to analyze a log. */
  private static double number(String text, int from, int to) {
    double digits = 0;
    double scale = 1;
    int points = 0;
    for (int i = from; i < to; i++) {
      if (text.charAt(i) == '.') {
        points++;
      } else {
        digits = digits * 10 + (text.charAt(i) - '0');
        scale *= points == 0 ? 1 : 10;
      }
    }
    return points > 1 || points == to - from ? Double.NaN : digits / scale;
  }

  private static double unitNs(String unit) {
    return switch (unit) {
      case "h" -> 3600e9;
      case "m" -> 60e9;
      case "s" -> 1e9;
      case "ms" -> 1e6;
      case "ns" -> 1;
      // Go writes the micro sign; other tools use the Greek letter mu.
      case "us", "\u00b5s", "\u03bcs" -> 1e3;
      default -> Double.NaN;
    };
  }
}
