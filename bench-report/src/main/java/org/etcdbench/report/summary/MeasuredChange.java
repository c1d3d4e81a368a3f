package org.etcdbench.report.summary;

import java.util.List;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.summary.HeadlineChange.Basis;
import org.etcdbench.report.summary.HeadlineChange.Quantity;
import org.etcdbench.report.summary.HeadlineChange.Side;

/** A metric that was measured in two rows, as a change of the headline. */
record MeasuredChange(Comparison.Row base, Comparison.Row row, Metric metric, Change change) {

  HeadlineChange named(String test, String load) {
    Metric scored = metric.atEqualWork(List.of(base.result(), row.result()));
    return new HeadlineChange(
        test,
        load,
        row.result().scenario(),
        metric,
        change.ratio(),
        change.interval95(),
        change.kind(),
        Basis.MEASURED,
        Math.min(base.result().runCount(), row.result().runCount()),
        quantity(),
        side(base, scored),
        side(row, scored));
  }

  private Quantity quantity() {
    return switch (metric.unit()) {
      case OPS_PER_SEC -> Quantity.REQUESTS_PER_SEC;
      case NS -> Quantity.LATENCY_MS;
      case CPU_NS -> Quantity.MEMBERS_CPU_US;
      case BYTES -> Quantity.MEMORY_BYTES;
      case PERCENT, COUNT, BYTES_PER_WRITE ->
          throw new IllegalArgumentException("a headline has no " + metric.name());
    };
  }

  private Side side(Comparison.Row of, Metric scored) {
    double value = scored.of(Measured.of(of.result()));
    return new Side(
        of.value(), metric.unit() == Metric.Unit.BYTES ? value : metric.unit().scaled(value));
  }
}
