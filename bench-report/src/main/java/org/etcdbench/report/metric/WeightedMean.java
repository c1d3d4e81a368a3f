package org.etcdbench.report.metric;

import java.util.function.ToDoubleFunction;

/**
 * A figure whose value for several runs is the weighted mean of their own values.
 *
 * @param weight the figure's denominator, such as the time of a rate
 */
record WeightedMean(ToDoubleFunction<Measured> value, ToDoubleFunction<Measured> weight)
    implements ToDoubleFunction<Measured> {

  @Override
  public double applyAsDouble(Measured measured) {
    return value.applyAsDouble(measured);
  }
}
