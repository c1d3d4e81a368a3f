package org.etcdbench.report.summary;

import java.util.List;
import java.util.Optional;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.trend.TestBed;
import org.etcdbench.report.trend.TrendChange;
import org.etcdbench.report.trend.TrendSeries;

/**
 * A test that is still measured, over many results.
 *
 * @param bed where and by which profile it was measured
 * @param name in words: {@code writes to the leader with 1 client}
 * @param members of its cluster, where that tells tests apart; else empty
 * @param series one for each metric
 */
public record TrendRow(TestBed bed, String name, String members, List<TrendSeries> series) {
  public TrendRow {
    series = List.copyOf(series);
  }

  /** Its throughput; empty if nobody asked for it. */
  public Optional<TrendSeries> throughput() {
    return by(Metric.Unit.OPS_PER_SEC);
  }

  /** Its latency at the highest quantile that was asked for; empty if there is none. */
  public Optional<TrendSeries> latency() {
    return by(Metric.Unit.NS);
  }

  private Optional<TrendSeries> by(Metric.Unit unit) {
    return series.stream().filter(one -> one.metric().unit() == unit).reduce((a, b) -> b);
  }

  /** What is to be known of a series: the change that may be one, or else the latest that is. */
  public static Optional<TrendChange> change(TrendSeries series) {
    return series.latestChange().filter(TrendChange::waits).or(series::latestConfirmed);
  }

  /** Whether anything changed. */
  public boolean changed() {
    return series.stream().anyMatch(one -> change(one).isPresent());
  }

  /** Its name with what tells it from others. */
  String fullName() {
    return members.isEmpty() ? name : name + ", " + members + " members";
  }
}
