package org.etcdbench.report.chart;

import org.etcdbench.core.util.Units;
import org.etcdbench.report.util.ChangeFormat;

/** Formats ratios as percentage changes, such as {@code -47%}. */
final class Ratios {
  private Ratios() {}

  static String text(double ratio) {
    return ratio == 1 ? "0%" : Units.change(ratio);
  }

  /** Formats a change with its interval, as in {@code -47% (-50% to -44%)}. */
  static String text(double ratio, Interval interval) {
    ChangeFormat format = new ChangeFormat(ratio, interval.low(), interval.high());
    return format.change() + " (" + format.interval() + ")";
  }
}
