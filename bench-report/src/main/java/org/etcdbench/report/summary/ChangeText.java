package org.etcdbench.report.summary;

import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.util.ChangeFormat;

/** Formats a change and its interval for the headline. */
final class ChangeText {
  /** At or above this ratio, a factor is easier to read than a percentage. */
  static final double MANY_TIMES = 2;

  /** An interval that spans more than this factor is of no use for planning. */
  private static final double MAX_USEFUL_SPAN = 2;

  private ChangeText() {}

  /** Whether the interval leaves the direction open, and is too wide for its bound to matter. */
  static boolean boundsNothing(Change change) {
    return omitsMetric(change) && change.high() > MAX_USEFUL_SPAN * change.low();
  }

  /**
   * Returns text such as {@code 15% lower throughput (11% to 19%)}.
   *
   * @param what {@code throughput}, or the name of a latency
   */
  static String of(Change change, Metric metric, String what) {
    return switch (change.kind()) {
      case BETTER, WORSE -> withDirection(change, what);
      case SAME -> "no significant change (" + change.interval() + ")";
      // without the estimate, a wide interval would read as if nothing had changed
      case UNCLEAR ->
          change.format().change()
              + ", "
              + ChangeFormat.MEANING
              + (boundsNothing(change)
                  ? " (" + change.interval() + ")"
                  : "; " + bound(change, metric));
      case PRELIMINARY, UNKNOWN ->
          what
              + " "
              + change.format().change()
              + (change.beyondNoise() ? " (one run)" : " (one run; " + ChangeFormat.MEANING + ")");
    };
  }

  /** Whether {@link #of} omits the metric, because the change may go either way. */
  static boolean omitsMetric(Change change) {
    return change.kind() == Change.Kind.UNCLEAR;
  }

  /** Such as {@code at most 7% worse}, for a change whose interval includes a loss. */
  static String bound(Change change, Metric metric) {
    double worst = worstRatio(change, metric);
    return "at most " + (worst >= MANY_TIMES ? Units.multiple(worst) : percent(worst)) + " worse";
  }

  /** The less favorable end of the change's interval. */
  static double worstRatio(Change change, Metric metric) {
    return metric.better() == Metric.Better.HIGHER ? change.low() : change.high();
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

  /** Such as {@code 6.3 ms instead of 4.4}. */
  static String instead(double ms, double baseMs) {
    return Units.ms(ms) + " ms instead of " + Units.ms(baseMs);
  }

  static String percent(double ratio) {
    double pct = 100 * Math.abs(ratio - 1);
    return Units.percent(pct, pct < 0.95 || ratio < 0.01 ? 1 : 0);
  }

  /** Such as {@code 2.1 times} or {@code 18 times}. */
  static String times(double ratio) {
    return Units.fixed(ratio, ratio < 9.95 ? 1 : 0) + " times";
  }
}
