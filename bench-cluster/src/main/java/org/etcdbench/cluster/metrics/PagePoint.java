package org.etcdbench.cluster.metrics;

import static org.etcdbench.core.util.Units.MS_PER_S;
import static org.etcdbench.core.util.Units.NS_PER_S;
import static org.etcdbench.core.util.Units.PERCENT;

import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;

/** Computes a time series point from two consecutive scrapes of a member. */
final class PagePoint {

  private final Page before;
  private final Page page;
  private final double seconds;
  private final Map<SeriesColumn, Double> values = new EnumMap<>(SeriesColumn.class);

  PagePoint(Page before, Page page, long elapsedNs) {
    this.before = before;
    this.page = page;
    this.seconds = elapsedNs / NS_PER_S;
  }

  SeriesPoint at(Instant when, String member) {
    gauge(SeriesColumn.RSS_BYTES, EtcdMetric.RESIDENT_BYTES);
    gauge(SeriesColumn.LEADER, EtcdMetric.IS_LEADER);
    gauge(SeriesColumn.PROPOSALS_PENDING, EtcdMetric.PENDING_PROPOSALS);
    gauge(SeriesColumn.PROPOSALS_UNAPPLIED, EtcdMetric.UNAPPLIED);
    gauge(SeriesColumn.DB_BYTES, EtcdMetric.DB_BYTES);
    gauge(SeriesColumn.DB_IN_USE_BYTES, EtcdMetric.IN_USE_BYTES);
    gauge(SeriesColumn.GOROUTINES, EtcdMetric.GOROUTINES);
    rate(SeriesColumn.CPU_PCT, EtcdMetric.CPU_SECONDS, PERCENT);
    rate(SeriesColumn.PROPOSALS_PER_SEC, EtcdMetric.COMMITTED, 1);
    rate(SeriesColumn.SLOW_APPLIES_PER_SEC, EtcdMetric.SLOW_APPLIES, 1);
    rate(SeriesColumn.CLIENT_RECEIVED_BYTES_PER_SEC, EtcdMetric.CLIENT_RECEIVED_BYTES, 1);
    rate(SeriesColumn.CLIENT_SENT_BYTES_PER_SEC, EtcdMetric.CLIENT_SENT_BYTES, 1);
    rate(SeriesColumn.PEER_RECEIVED_BYTES_PER_SEC, EtcdMetric.PEER_RECEIVED_BYTES, 1);
    rate(SeriesColumn.PEER_SENT_BYTES_PER_SEC, EtcdMetric.PEER_SENT_BYTES, 1);
    heap();
    syncs();
    commits();
    Growth applies = growth(EtcdMetric.APPLY);
    if (applies.known) {
      values.put(SeriesColumn.APPLY_BUSY_PCT, PERCENT * applies.sum / seconds);
    }
    return new SeriesPoint(when, SeriesPoint.member(member), values);
  }

  /** Go also counts memory that it has reserved and not touched, hence the upper limit. */
  private void heap() {
    Double obtained = page.gauges().get(EtcdMetric.GO_OBTAINED_BYTES.id());
    Double released = page.gauges().get(EtcdMetric.GO_RELEASED_BYTES.id());
    Double resident = values.get(SeriesColumn.RSS_BYTES);
    if (obtained != null && released != null && resident != null) {
      values.put(SeriesColumn.HEAP_BYTES, Math.min(resident, obtained - released));
    }
  }

  private void syncs() {
    Growth syncs = growth(EtcdMetric.WAL_SYNC);
    if (syncs.known) {
      values.put(SeriesColumn.WAL_SYNCS_PER_SEC, syncs.count / seconds);
      values.put(SeriesColumn.WAL_SYNC_BUSY_PCT, PERCENT * syncs.sum / seconds);
      mean(SeriesColumn.WAL_SYNC_MEAN_MS, syncs);
    }
  }

  private void commits() {
    Growth commits = growth(EtcdMetric.BACKEND_COMMIT);
    if (commits.known) {
      values.put(SeriesColumn.BACKEND_COMMITS_PER_SEC, commits.count / seconds);
      mean(SeriesColumn.BACKEND_COMMIT_MEAN_MS, commits);
    }
  }

  private void mean(SeriesColumn column, Growth of) {
    if (of.count > 0) {
      values.put(column, MS_PER_S * of.sum / of.count);
    }
  }

  private void gauge(SeriesColumn column, EtcdMetric metric) {
    Double value = page.gauges().get(metric.id());
    if (value != null) {
      values.put(column, value);
    }
  }

  /** Sets a counter's rate over all its series, unless it decreased because of a restart. */
  private void rate(SeriesColumn column, EtcdMetric metric, double factor) {
    double grown = 0;
    boolean known = false;
    for (Map.Entry<String, Double> counter : page.counters().entrySet()) {
      if (metric.hasKey(counter.getKey())) {
        grown += counter.getValue() - before.counters().getOrDefault(counter.getKey(), 0.0);
        known = true;
      }
    }
    if (known && grown >= 0) {
      values.put(column, factor * grown / seconds);
    }
  }

  private record Growth(boolean known, double count, double sum) {}

  /** A histogram's increase, summed over all its series. */
  private Growth growth(EtcdMetric metric) {
    double count = 0;
    double sum = 0;
    boolean known = false;
    for (Map.Entry<String, Page.Histogram> histogram : page.histograms().entrySet()) {
      if (metric.hasKey(histogram.getKey())) {
        Page.Histogram old = before.histograms().get(histogram.getKey());
        count += histogram.getValue().count() - (old == null ? 0 : old.count());
        sum += histogram.getValue().sum() - (old == null ? 0 : old.sum());
        known = true;
      }
    }
    return new Growth(known && count >= 0 && sum >= 0, count, sum);
  }
}
