package org.etcdbench.cluster.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.MetricReading.Bucket;

/** Tracks a histogram's increase across process restarts. */
final class HistogramSum {
  private final Map<Double, CounterSum> buckets = new TreeMap<>();
  private final CounterSum count;
  private final CounterSum sum;

  /** Starts from the values in the first scrape. */
  HistogramSum(Page.Histogram first) {
    count = new CounterSum(first.count());
    sum = new CounterSum(first.sum());
    first.buckets().forEach((le, value) -> buckets.put(le, new CounterSum(value)));
  }

  /** Starts from zero. */
  HistogramSum() {
    count = new CounterSum(0);
    sum = new CounterSum(0);
  }

  /** Records a process restart, which resets all counts to 0. */
  void reset() {
    count.reset();
    sum.reset();
    buckets.values().forEach(CounterSum::reset);
  }

  /** Records the latest scraped values. */
  void next(Page.Histogram page) {
    count.next(page.count());
    sum.next(page.sum());
    page.buckets()
        .forEach(
            (le, value) -> buckets.computeIfAbsent(le, bound -> new CounterSum(0)).next(value));
  }

  /** The observations since the start. */
  MetricReading.Histogram reading() {
    long all = Math.round(count.increase());
    List<Bucket> kept = new ArrayList<>();
    long below = 0;
    for (Map.Entry<Double, CounterSum> bucket : buckets.entrySet()) {
      // Bucket bounds may change if the member restarts with another version.
      long upTo = Math.max(below, Math.min(all, Math.round(bucket.getValue().increase())));
      below = upTo;
      boolean full = !kept.isEmpty() && kept.get(kept.size() - 1).count() == all;
      if (bucket.getKey().isInfinite() || full) {
        break;
      }
      if (upTo == 0) {
        kept.clear();
      }
      kept.add(new Bucket(bucket.getKey(), upTo));
    }
    return new MetricReading.Histogram(all, sum.increase(), all == 0 ? List.of() : kept);
  }
}
