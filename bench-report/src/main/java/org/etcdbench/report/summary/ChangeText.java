package org.etcdbench.report.summary;

import org.etcdbench.core.internal.Units;

/** Formats a change and its interval for the headline. */
final class ChangeText {
  /** At or above this ratio, a factor is easier to read than a percentage. */
  private static final double MANY_TIMES = 2;

  private ChangeText() {}

  /**
   * Returns text such as {@code 15% lower throughput (11% to 19%)}.
   *
   * @param what {@code throughput}, or the name of a latency
   */
  static String of(Change change, String what) {
    return switch (change.kind()) {
      case BETTER, WORSE -> withDirection(change, what);
      case SAME -> "no significant change (" + change.interval() + ")";
      // without the estimate, a wide interval would read as if nothing had changed
      case UNCLEAR ->
          change.unconfirmed()
              ? "maybe " + withDirection(change, what)
              : Units.change(change.ratio()) + ", not significant (" + change.interval() + ")";
      case PRELIMINARY, UNKNOWN ->
          what + " " + Units.change(change.ratio()) + " (one run; may be noise)";
    };
  }

  private static String withDirection(Change change, String what) {
    if (change.ratio() >= MANY_TIMES) {
      return Units.multiple(change.ratio())
          + " the "
          + what
          + range(Units.multiple(change.low()), Units.multiple(change.high()));
    }
    return change.ratio() < 1
        ? percent(change.ratio())
            + " lower "
            + what
            + range(percent(change.high()), percent(change.low()))
        : percent(change.ratio())
            + " higher "
            + what
            + range(percent(change.low()), percent(change.high()));
  }

  private static String range(String from, String to) {
    return " (" + from + " to " + to + ")";
  }

  private static String percent(double ratio) {
    double pct = 100 * Math.abs(ratio - 1);
    return Units.percent(pct, pct < 0.95 || ratio < 0.01 ? 1 : 0);
  }
}
