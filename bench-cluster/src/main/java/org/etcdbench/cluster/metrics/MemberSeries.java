package org.etcdbench.cluster.metrics;

import static org.etcdbench.core.util.Units.MS_PER_S;
import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.derived.CompactionStart;
import org.jspecify.annotations.Nullable;

/** Accumulates successive scrapes of one member. Not thread-safe. */
final class MemberSeries {

  private final MetricsTarget target;
  private final Map<String, CounterSum> counters = new HashMap<>();
  private final Map<String, HistogramSum> histograms = new HashMap<>();
  private final Map<String, GaugeSum> gauges = new HashMap<>();
  private final List<SeriesPoint> points = new ArrayList<>();
  private final List<CompactionStart> compactions = new ArrayList<>();
  private @Nullable Page previous;
  private @Nullable Instant from;
  private long fromNs;
  private long lastNs;
  private int scrapes;
  private int failures;
  private @Nullable String failure;
  private boolean restarted;

  MemberSeries(MetricsTarget target) {
    this.target = target;
  }

  MetricsTarget target() {
    return target;
  }

  /**
   * Adds a scrape.
   *
   * @param nowNs the monotonic time of the response
   * @param now the wall-clock time of the response; used only for the first scrape
   */
  void accept(Page page, long nowNs, Instant now) {
    Page before = previous;
    if (before == null || from == null) {
      from = now;
      fromNs = nowNs;
      page.counters().forEach((key, value) -> counters.put(key, new CounterSum(value)));
      page.histograms().forEach((key, value) -> histograms.put(key, new HistogramSum(value)));
    } else {
      boolean reset = wasRestarted(before, page);
      restarted |= reset;
      if (reset) {
        // Include series that the new process does not export yet.
        counters.values().forEach(CounterSum::reset);
        histograms.values().forEach(HistogramSum::reset);
      }
      // A series that was absent from the first scrape starts at 0.
      page.counters()
          .forEach(
              (key, value) -> counters.computeIfAbsent(key, k -> new CounterSum(0)).next(value));
      page.histograms()
          .forEach(
              (key, value) -> histograms.computeIfAbsent(key, k -> new HistogramSum()).next(value));
      // Rates cannot be computed across a restart.
      if (!reset) {
        points.add(new PagePoint(before, page, nowNs - lastNs).at(at(nowNs), target.member()));
        if (compacted(before, page)) {
          compactions.add(new CompactionStart(at(lastNs), at(nowNs)));
        }
      }
    }
    page.gauges()
        .forEach((key, value) -> gauges.computeIfAbsent(key, k -> new GaugeSum(value)).next(value));
    previous = page;
    lastNs = nowNs;
    scrapes++;
  }

  /** etcd sets the revision when it begins a compaction, not when it has finished it. */
  private static boolean compacted(Page before, Page page) {
    Double earlier = before.gauges().get(EtcdMetric.COMPACT_REVISION.id());
    return earlier != null
        && page.gauges().getOrDefault(EtcdMetric.COMPACT_REVISION.id(), 0.0) > earlier;
  }

  /** The periods between two scrapes in which a compaction began. */
  List<CompactionStart> compactions() {
    return List.copyOf(compactions);
  }

  private Instant at(long nowNs) {
    return from == null ? Instant.EPOCH : from.plusNanos(nowNs - fromNs);
  }

  /** Detects a restart from a decreased counter or a later process start time. */
  private boolean wasRestarted(Page before, Page page) {
    return before.counters().entrySet().stream()
            .anyMatch(
                counter ->
                    page.counters().getOrDefault(counter.getKey(), counter.getValue())
                        < counter.getValue())
        || startedLater(before, page);
  }

  /**
   * Whether the process start time shows a restart. A clock adjustment also shifts that time, but
   * rarely by half of the uptime.
   */
  private boolean startedLater(Page before, Page page) {
    Double started = page.gauges().get(EtcdMetric.START_TIME.id());
    Double startedBefore = before.gauges().get(EtcdMetric.START_TIME.id());
    if (started == null || startedBefore == null) {
      return false;
    }
    double watched = (lastNs - fromNs) / NS_PER_S;
    double up = Math.max(watched, at(lastNs).toEpochMilli() / MS_PER_S - startedBefore);
    return started > startedBefore && started - startedBefore >= up / 2;
  }

  void fail(String why) {
    failures++;
    failure = why;
  }

  /** The time series, with a point for each interval between successful scrapes. */
  List<SeriesPoint> points() {
    return List.copyOf(points);
  }

  /** Returns the points so far, and forgets them. */
  List<SeriesPoint> takePoints() {
    List<SeriesPoint> taken = points();
    points.clear();
    return taken;
  }

  /** Summarizes all scrapes. */
  MemberMetrics metrics() {
    Map<String, MetricReading> metrics = new HashMap<>();
    counters.forEach(
        (key, sum) -> {
          if (sum.increase() > 0 || !isSparse(key)) {
            metrics.put(key, new MetricReading.Counter(sum.increase()));
          }
        });
    histograms.forEach((key, sum) -> metrics.put(key, sum.reading()));
    gauges.forEach((key, sum) -> metrics.put(key, sum.reading()));
    return new MemberMetrics(
        target.member(),
        target.shownUrl(),
        from,
        from == null ? null : at(lastNs),
        scrapes,
        failures,
        failure,
        restarted,
        metrics);
  }

  private static boolean isSparse(String key) {
    int labels = key.indexOf('{');
    Catalog.Series series = Catalog.series(labels < 0 ? key : key.substring(0, labels));
    return series != null && series.metric().scrape() == EtcdMetric.Scrape.SPARSE_COUNTER;
  }
}
