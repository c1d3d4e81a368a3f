package org.etcdbench.report.trend;

import java.util.List;
import java.util.Optional;
import org.etcdbench.report.metric.Metric;

/**
 * The history of a test that is still measured.
 *
 * @param bed the environment and profile of the measurements
 * @param name such as {@code writes to the leader with 1 client}
 * @param members the cluster size; empty if all tests have the same size
 * @param series one for each metric
 */
record TrendRow(TestBed bed, String name, String members, List<TrendSeries> series) {
  TrendRow {
    series = List.copyOf(series);
  }

  /** The latency series of the highest requested quantile; empty if there is none. */
  Optional<TrendSeries> latency() {
    return by(Metric.Unit.NS);
  }

  private Optional<TrendSeries> by(Metric.Unit unit) {
    return series.stream().filter(one -> one.metric().unit() == unit).reduce((a, b) -> b);
  }

  /** The name, with the cluster size and the setup if these differ. */
  String fullName() {
    return bed.qualified(
        members.isEmpty()
            ? name
            : name + ", " + members + (members.equals("1") ? " member" : " members"));
  }
}
