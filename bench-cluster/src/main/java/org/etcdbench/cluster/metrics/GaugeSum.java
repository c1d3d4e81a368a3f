package org.etcdbench.cluster.metrics;

import org.etcdbench.core.result.MetricReading;

/** Accumulates summary statistics for a gauge. */
final class GaugeSum {
  private final double first;
  private double last;
  private double min;
  private double max;
  private double sum;
  private long count;

  GaugeSum(double first) {
    this.first = first;
    this.min = first;
    this.max = first;
  }

  /** Records a scraped value. Must be called for the first value too. */
  void next(double value) {
    last = value;
    min = Math.min(min, value);
    max = Math.max(max, value);
    sum += value;
    count++;
  }

  MetricReading.Gauge reading() {
    // Clamp, because rounding can put the mean of equal values outside their range.
    double mean = Math.max(min, Math.min(max, sum / count));
    return new MetricReading.Gauge(first, last, min, max, mean);
  }
}
