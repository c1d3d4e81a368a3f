package org.etcdbench.report.gate;

import java.util.Objects;
import java.util.OptionalDouble;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.metric.Measured;

/**
 * A row's error rate, checked against a fixed limit. All rates are fractions from 0 to 1.
 *
 * @param baseRate the baseline's error rate, for information only; NaN if unknown
 * @param rate the result's error rate; NaN if unknown
 */
public record GatedErrors(GatedRow row, double baseRate, double rate, double limit) {

  public GatedErrors {
    Objects.requireNonNull(row, "row is null");
  }

  static GatedErrors of(GatedRow row, ScenarioResult base, ScenarioResult other, double limit) {
    return new GatedErrors(row, rate(Measured.of(base)), rate(Measured.of(other)), limit);
  }

  /** Zero errors give a rate of 0 even if the request count is unknown. */
  private static double rate(Measured row) {
    return row.errors() == 0 && row.requests() != 0 ? 0 : row.errors() / row.attempts();
  }

  /** A regression if the rate exceeds the limit, and inconclusive if the rate is unknown. */
  public GateVerdict verdict() {
    if (Double.isNaN(rate)) {
      return GateVerdict.INCONCLUSIVE;
    }
    return rate > limit ? GateVerdict.REGRESSION : GateVerdict.PASS;
  }

  /** Share of the baseline's requests that failed; empty if it is not known. */
  public OptionalDouble knownBaseRate() {
    return known(baseRate);
  }

  /** Share of the result's requests that failed; empty if it is not known. */
  public OptionalDouble knownRate() {
    return known(rate);
  }

  private static OptionalDouble known(double rate) {
    return Double.isNaN(rate) ? OptionalDouble.empty() : OptionalDouble.of(rate);
  }
}
