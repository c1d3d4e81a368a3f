package org.etcdbench.report.table;

import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RatioEstimate;

/**
 * A scenario with what was measured of it, which takes long to add up.
 *
 * @param value of the compared key
 * @param result its runs; there may be none
 * @param measured all of them
 */
public record Row(String value, ScenarioResult result, Measured measured) {
  /** Adds up what was measured of a row. */
  public static Row of(Comparison.Row row) {
    return new Row(row.value(), row.result(), Measured.of(row.result()));
  }

  /** What was to be measured. */
  public Scenario scenario() {
    return result.scenario();
  }

  /** Whether requests were due at a rate, whatever became of others. */
  public boolean open() {
    return scenario().load() instanceof OpenLoad;
  }

  /** Whether there is anything to show. */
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

  /** {@code VALID}, the reasons why not, or that there is nothing to judge. */
  public String verdict() {
    return hasData() || !result.verdict().valid() ? result.verdict().label() : "no data";
  }

  /** A metric over all runs; NaN where too few requests tell it. */
  public double value(Metric metric) {
    return metric.ifSupported(measured);
  }

  /** One that is a time, in milliseconds. */
  public double ms(Metric metric) {
    return value(metric) / Units.NS_PER_MS;
  }

  /** Successes per second. */
  public double qps() {
    return value(Metrics.QPS);
  }

  /**
   * Half the width of the 95% interval of the throughput over runs, in percent of it; NaN where too
   * few runs would make it as wide as to say nothing.
   */
  public double qpsErrorPct() {
    return result.runCount() < RatioEstimate.LEAST_UNPAIRED
        ? Double.NaN
        : Metrics.QPS.errorPct95(result);
  }

  /** What members or machine showed meanwhile, as the median over runs; NaN where unknown. */
  double indicator(Indicator indicator) {
    return result.foundCause().stream()
        .flatMapToDouble(cause -> cause.indicator(indicator).stream())
        .findFirst()
        .orElse(Double.NaN);
  }
}
