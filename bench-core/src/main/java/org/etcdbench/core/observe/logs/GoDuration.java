package org.etcdbench.core.observe.logs;

import java.util.Optional;

/** A duration as Go writes it: {@code 1m2.5s}, {@code 152.3ms}, {@code 40µs}. */
final class GoDuration {
  /** One year. A longer value is corrupt, and could overflow a sum. */
  private static final double MAX_NS = 365 * 86_400e9;

  private GoDuration() {}

  /** Parses a duration to nanoseconds; empty if the text is invalid. */
  static Optional<Long> parseNs(String text) {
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

  private static double number(String text, int from, int to) {
    try {
      return Double.parseDouble(text.substring(from, to));
    } catch (NumberFormatException e) {
      return Double.NaN;
    }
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
