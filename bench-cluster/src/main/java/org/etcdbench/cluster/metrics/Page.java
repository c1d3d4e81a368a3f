package org.etcdbench.cluster.metrics;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.etcdbench.cluster.metrics.Catalog.Part;
import org.etcdbench.cluster.metrics.Catalog.Series;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.EtcdMetric.Scrape;

/**
 * The {@link Catalog} metrics of one scrape, by key. Series that differ only in untracked labels
 * are summed. Immutable once parsed.
 */
final class Page {

  private static final String ETCD = "etcd_server_";

  private final Map<String, Double> counters = new HashMap<>();
  private final Map<String, Double> gauges = new HashMap<>();
  private final Map<String, Histogram> histograms = new HashMap<>();
  private boolean etcd;

  private Page() {}

  /** A scraped histogram, with counts since the process started. */
  static final class Histogram {
    private final SortedMap<Double, Double> buckets = new TreeMap<>();
    private double sum;
    private double count;

    /** Cumulative counts by upper bound, including +Inf. */
    SortedMap<Double, Double> buckets() {
      return buckets;
    }

    double sum() {
      return sum;
    }

    double count() {
      return count;
    }
  }

  /**
   * Parses a metrics page.
   *
   * @throws PageFormatException if it is malformed or contains no etcd metrics
   */
  static Page read(String text) throws PageFormatException {
    Page page = new Page();
    try {
      TextFormat.read(text, Catalog::wants, page::add);
    } catch (NumberFormatException e) {
      throw new PageFormatException("a histogram bucket bound is not a number: " + e.getMessage());
    }
    page.requireSums();
    if (!page.etcd) {
      throw new PageFormatException("the response contains no etcd metrics");
    }
    Double committed = page.counters.get(EtcdMetric.COMMITTED.id());
    Double applied = page.counters.get(EtcdMetric.APPLIED.id());
    if (committed != null && applied != null) {
      // The two counters are not read atomically.
      page.gauges.put(EtcdMetric.UNAPPLIED.id(), Math.max(0, committed - applied));
    }
    Double slowWatchers = page.gauges.get(EtcdMetric.SLOW_WATCHERS.id());
    if (slowWatchers != null) {
      page.gauges.put(EtcdMetric.HAS_SLOW_WATCHERS.id(), slowWatchers > 0 ? 1.0 : 0.0);
    }
    return page;
  }

  private void add(Sample sample) {
    Series series = Objects.requireNonNull(Catalog.series(sample.name()), sample.name());
    etcd |= sample.name().startsWith(ETCD);
    String key = series.metric().key(sample.labels());
    if (series.metric().scrape() == Scrape.HISTOGRAM) {
      add(histograms.computeIfAbsent(key, k -> new Histogram()), series.part(), sample);
    } else if (Double.isFinite(sample.value())) {
      (series.metric().scrape() == Scrape.GAUGE ? gauges : counters)
          .merge(key, sample.value(), Double::sum);
    }
  }

  /** Rejects negative or non-finite counter and histogram values. */
  private void requireSums() throws PageFormatException {
    for (Map.Entry<String, Double> counter : counters.entrySet()) {
      require(counter.getValue() >= 0, counter.getKey());
    }
    for (Map.Entry<String, Histogram> histogram : histograms.entrySet()) {
      Histogram of = histogram.getValue();
      require(isSum(of.count) && isSum(of.sum), histogram.getKey());
      for (Map.Entry<Double, Double> bucket : of.buckets.entrySet()) {
        require(!bucket.getKey().isNaN() && isSum(bucket.getValue()), histogram.getKey());
      }
    }
  }

  private static boolean isSum(double value) {
    return value >= 0 && value < Double.POSITIVE_INFINITY;
  }

  private static void require(boolean holds, String key) throws PageFormatException {
    if (!holds) {
      throw new PageFormatException("a counter or histogram has invalid values: " + key);
    }
  }

  private static void add(Histogram histogram, Part part, Sample sample) {
    switch (part) {
      case SUM -> histogram.sum += sample.value();
      case COUNT -> histogram.count += sample.value();
      case BUCKET, VALUE -> {
        String bound = sample.labels().getOrDefault("le", "+Inf");
        double le = bound.equals("+Inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(bound);
        histogram.buckets.merge(le, sample.value(), Double::sum);
      }
    }
  }

  Map<String, Double> counters() {
    return counters;
  }

  Map<String, Double> gauges() {
    return gauges;
  }

  Map<String, Histogram> histograms() {
    return histograms;
  }
}
