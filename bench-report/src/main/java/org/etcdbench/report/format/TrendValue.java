package org.etcdbench.report.format;

import java.util.Arrays;
import java.util.Locale;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.digits.Decimals;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metric.Unit;

/** Formats metric values for display, with times in milliseconds. */
final class TrendValue {
  /** Smaller p-values are printed as an upper bound. */
  private static final double LEAST_P_VALUE = 1e-15;

  private TrendValue() {}

  static String unit(Metric metric) {
    return switch (metric.unit()) {
      case NS -> "ms";
      case OPS_PER_SEC -> "1/s";
      case PERCENT -> "%";
      case COUNT -> "";
    };
  }

  /** Converts a value to the display unit. */
  static double scaled(Metric metric, double value) {
    return metric.unit() == Unit.NS ? value / Units.NS_PER_MS : value;
  }

  /** Formats values with equal precision, joined by arrows and followed by the unit. */
  static String of(Metric metric, double... values) {
    double[] scaled = Arrays.stream(values).map(value -> scaled(metric, value)).toArray();
    int digits = metric.unit() == Unit.NS ? Decimals.forMs(scaled) : Decimals.forRate(scaled);
    StringBuilder text = new StringBuilder();
    for (double value : scaled) {
      text.append(text.isEmpty() ? "" : " -> ").append(Units.fixed(value, digits));
    }
    return (text + " " + unit(metric)).stripTrailing();
  }

  static String pValue(double pValue) {
    return pValue < LEAST_P_VALUE
        ? "p < 1e-15"
        : "p " + String.format(Locale.ROOT, "%.0e", pValue).replace("e-0", "e-");
  }
}
