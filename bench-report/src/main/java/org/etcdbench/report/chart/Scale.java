package org.etcdbench.report.chart;

import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Maps values to pixel positions along an axis.
 *
 * @param low the minimum value; positive if logarithmic
 * @param high the maximum value; above the minimum
 * @param from the position of the minimum
 * @param to the position of the maximum
 */
record Scale(
    boolean logarithmic, double low, double high, double from, double to, List<Double> ticks) {

  /** Values that span more than this factor get a logarithmic axis. */
  private static final double LOG_FROM = 20;

  Scale {
    boolean bounds = Double.isFinite(low) && Double.isFinite(high) && low < high;
    if (!bounds || (logarithmic && low <= 0)) {
      throw new IllegalArgumentException("invalid axis range: " + low + " to " + high);
    }
    ticks = List.copyOf(ticks);
  }

  /** Returns a linear scale that covers 0 and all values. */
  static Scale fromZero(DoubleStream values, double from, double to, int maxTicks) {
    double[] finite = finite(values);
    double low = Math.min(0, DoubleStream.of(finite).min().orElse(0));
    double high = Math.max(0, DoubleStream.of(finite).max().orElse(0));
    return rounded(low, high > low ? high : low + 1, from, to, maxTicks);
  }

  /** Returns a linear scale around the values, from 0 if that at most doubles the range. */
  static Scale around(DoubleStream values, double from, double to, int maxTicks) {
    double[] finite = finite(values);
    double low = DoubleStream.of(finite).min().orElse(0);
    double high = DoubleStream.of(finite).max().orElse(0);
    if (low >= 0 && low <= high / 2) {
      return fromZero(DoubleStream.of(finite), from, to, maxTicks);
    }
    double margin = Math.max(high - low, Math.abs(high) * 0.1) * 0.15;
    return rounded(low - margin, high + margin, from, to, maxTicks);
  }

  /** Returns a logarithmic scale that covers the positive values. */
  static Scale log(DoubleStream values, double from, double to, int maxTicks) {
    double[] positive = DoubleStream.of(finite(values)).filter(v -> v > 0).toArray();
    double low = Ticks.roundDown(DoubleStream.of(positive).min().orElse(1));
    double high = Ticks.roundUp(DoubleStream.of(positive).max().orElse(1));
    if (low >= high) {
      low = Ticks.roundDown(low / 2);
      high = Ticks.roundUp(high * 2);
    }
    return new Scale(true, low, high, from, to, Ticks.log(low, high, maxTicks));
  }

  /** Returns a logarithmic scale for widely spread positive values, otherwise a linear one. */
  static Scale fitting(DoubleStream values, double from, double to, int maxTicks) {
    double[] finite = finite(values);
    double low = DoubleStream.of(finite).min().orElse(0);
    double high = DoubleStream.of(finite).max().orElse(0);
    return low > 0 && high / low > LOG_FROM
        ? log(DoubleStream.of(finite), from, to, maxTicks)
        : fromZero(DoubleStream.of(finite), from, to, maxTicks);
  }

  private static Scale rounded(double low, double high, double from, double to, int maxTicks) {
    double step = Ticks.step(low, high, maxTicks);
    double down = Math.floor(low / step + 1e-9) * step;
    double up = Math.ceil(high / step - 1e-9) * step;
    return new Scale(false, down, up, from, to, Ticks.linear(down, up, maxTicks + 2));
  }

  private static double[] finite(DoubleStream values) {
    return values.filter(Double::isFinite).toArray();
  }

  /** Whether the value can be plotted on this kind of scale. */
  boolean has(double value) {
    return Double.isFinite(value) && (!logarithmic || value > 0);
  }

  /** Returns a value's position, clamped to the axis. */
  double at(double value) {
    double clamped = Math.min(Math.max(value, low), high);
    double share =
        logarithmic
            ? Math.log(clamped / low) / Math.log(high / low)
            : (clamped - low) / (high - low);
    return from + share * (to - from);
  }
}
