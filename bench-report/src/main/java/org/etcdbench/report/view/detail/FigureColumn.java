package org.etcdbench.report.view.detail;

import java.util.List;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/**
 * A rate or latency column of the comparison table and the phase table.
 *
 * @param heading includes the unit
 * @param metric what the column shows
 */
record FigureColumn(String heading, Metric metric) {
  static final FigureColumn OFFERED = new FigureColumn("offered/s", Metrics.OFFERED);
  static final FigureColumn QPS = new FigureColumn("requests/s", Metrics.QPS);
  static final FigureColumn MEAN = ms("mean", Metrics.LATENCY_MEAN);
  static final FigureColumn P50 = ms("p50", Metrics.LATENCY_P50);
  static final FigureColumn P99 = ms("p99", Metrics.LATENCY_P99);
  static final FigureColumn P999 = ms("p99.9", Metrics.LATENCY_P999);

  /** All columns, in display order. */
  static final List<FigureColumn> ALL = List.of(OFFERED, QPS, MEAN, P50, P99, P999);

  private static FigureColumn ms(String name, Metric metric) {
    return new FigureColumn(name + " (ms)", metric);
  }

  /** Whether the values are milliseconds rather than requests per second. */
  public boolean isLatency() {
    return metric.unit() == Metric.Unit.NS;
  }

  /** The value in the column's unit; NaN if there are too few requests. */
  double value(Measured measured) {
    return metric.ifSupported(measured) / (isLatency() ? Units.NS_PER_MS : 1);
  }

  /** The value, rounded independently of the other rows; empty if there is none. */
  String cell(Measured measured) {
    return isLatency() ? Units.ms(value(measured)) : Units.number(value(measured));
  }
}
