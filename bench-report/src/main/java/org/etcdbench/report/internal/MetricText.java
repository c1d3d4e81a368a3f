package org.etcdbench.report.internal;

import org.etcdbench.core.internal.Units;
import org.etcdbench.report.digits.Decimals;
import org.etcdbench.report.metric.Metric;

/** Formats the values of metrics for people. */
public final class MetricText {
  private MetricText() {}

  /** A value with its unit, precise enough to show a change of 1%. */
  public static String of(Metric metric, double value) {
    return switch (metric.unit()) {
      case OPS_PER_SEC -> Units.fixed(value, Decimals.forRate(value)) + "/s";
      case NS ->
          Units.fixed(value / Units.NS_PER_MS, Decimals.forMs(value / Units.NS_PER_MS)) + " ms";
      case CPU_NS -> threeDigits(value / Units.NS_PER_US) + " us";
      case BYTES -> threeDigits(value / Units.BYTES_PER_MIB) + " MiB";
      case BYTES_PER_WRITE -> Units.number(Math.round(value)) + " B";
      case PERCENT -> Units.fixed(value, 1) + "%";
      case COUNT -> Units.fixed(value, 0);
    };
  }

  private static String threeDigits(double value) {
    return value < 99.95 ? Units.fixed(value, 1) : Units.number(Math.round(value));
  }
}
