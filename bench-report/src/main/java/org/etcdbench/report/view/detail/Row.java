package org.etcdbench.report.view.detail;

import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/**
 * A scenario with its aggregated measurements, which are expensive to compute.
 *
 * @param value the value of the compared key
 * @param result the scenario's runs, possibly none
 * @param measured all runs combined
 */
public record Row(String value, ScenarioResult result, Measured measured) {
  public static Row of(Comparison.Row row) {
    return new Row(row.value(), row.result(), Measured.of(row.result()));
  }

  public Scenario scenario() {
    return result.scenario();
  }

  /** Whether the load is open, that is, sent at a scheduled rate. */
  public boolean open() {
    return scenario().load() instanceof OpenLoad;
  }

  public boolean hasData() {
    return result.measuredAnything();
  }

  /** Whether the figures may be used. */
  public boolean valid() {
    return hasData() && result.verdict().valid();
  }

  /** Whether there are figures that must not be used. */
  public boolean unusable() {
    return hasData() && !result.verdict().valid();
  }

  /** Returns {@code VALID}, the codes that invalidate the row, or {@code no data}. */
  public String verdict() {
    return hasData() || !result.verdict().valid() ? result.verdict().label() : "no data";
  }

  /** The value of a metric across all runs; NaN if there are too few requests. */
  public double value(Metric metric) {
    return metric.ifSupported(measured);
  }

  /** Whether the metric has a value. */
  public boolean has(Metric metric) {
    return !Double.isNaN(value(metric));
  }

  /** The value of a time metric, in milliseconds. */
  public double ms(Metric metric) {
    return value(metric) / Units.NS_PER_MS;
  }

  /** The 95% margin of error of the throughput, in percent; NaN with fewer than 2 runs. */
  public double qpsErrorPct() {
    return Metrics.QPS.errorPct95(result);
  }

  /** The median of a member or host indicator across runs; NaN if unknown. */
  double indicator(Indicator indicator) {
    return result.foundCause().stream()
        .flatMapToDouble(cause -> cause.indicator(indicator).stream())
        .findFirst()
        .orElse(Double.NaN);
  }
}
