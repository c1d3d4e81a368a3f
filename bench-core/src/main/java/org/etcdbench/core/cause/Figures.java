package org.etcdbench.core.cause;

import java.util.Locale;

/** Formats numbers for cause descriptions. */
final class Figures {
  private static final double TENTH = 0.1;
  private static final double TEN = 10;
  private static final int MAX_DIGITS = 2;

  private Figures() {}

  /** Formats milliseconds with about three significant digits. */
  static String ms(double ms) {
    String form = ms < TENTH ? "%.3f ms" : ms < TEN ? "%.2f ms" : "%.1f ms";
    return String.format(Locale.ROOT, form, ms);
  }

  static String pct(double pct) {
    return String.format(Locale.ROOT, "%.0f%%", pct);
  }

  /** Formats a percentage with enough decimals (up to two) to show that it exceeds a limit. */
  static String pctAbove(double pct, double limit) {
    for (int digits = 0; digits < MAX_DIGITS; digits++) {
      String text = String.format(Locale.ROOT, "%." + digits + "f", pct);
      if (Double.parseDouble(text) > limit) {
        return text + "%";
      }
    }
    return String.format(Locale.ROOT, "%." + MAX_DIGITS + "f%%", pct);
  }

  /** A network rate, in the unit of link speeds. */
  static String bitRate(double bytesPerSec) {
    double megabits = bytesPerSec * Byte.SIZE / 1e6;
    return String.format(Locale.ROOT, megabits < TEN ? "%.1f Mbit/s" : "%,.0f Mbit/s", megabits);
  }
}
