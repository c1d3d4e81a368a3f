package org.etcdbench.core.result;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The figures that another tool reported for a scenario. Missing figures are null, never 0.
 *
 * @param runs number of repetitions, at least 1
 * @param okPerSec successful requests per second
 * @param requests completed requests over all runs, including errors
 * @param meanNs mean response time of successful requests
 * @param quantilesNs non-decreasing response time quantiles, keyed by permille (1..999)
 * @param roundingPct maximum rounding error of throughput × mean latency; 0 if both are exact or
 *     either is unknown
 */
public record ImportedFigures(
    @Nullable Integer runs,
    @Nullable Double okPerSec,
    @Nullable Long requests,
    @Nullable Long errors,
    @Nullable Double meanNs,
    @Nullable Double minNs,
    @Nullable Double maxNs,
    Map<Integer, Double> quantilesNs,
    double roundingPct) {

  /** Quantiles are in thousandths. */
  private static final int PERMILLE = 1000;

  public ImportedFigures {
    if (runs != null && runs < 1) {
      throw new IllegalArgumentException("runs must be >= 1, got: " + runs);
    }
    check("qps", okPerSec);
    check("the mean latency", meanNs);
    check("the minimum latency", minNs);
    check("the maximum latency", maxNs);
    check("the rounding", roundingPct);
    checkCounts(requests, errors);
    SortedMap<Integer, Double> sorted = new TreeMap<>(quantilesNs);
    checkOrder(minNs, sorted, maxNs);
    quantilesNs = Collections.unmodifiableSortedMap(sorted);
  }

  /** Rejects negative, infinite and NaN values. */
  private static void check(String name, @Nullable Double value) {
    if (value != null && !(value >= 0 && Double.isFinite(value))) {
      throw new IllegalArgumentException(name + " must be >= 0, got: " + value);
    }
  }

  private static void checkCounts(@Nullable Long requests, @Nullable Long errors) {
    if ((requests != null && requests < 0) || (errors != null && errors < 0)) {
      throw new IllegalArgumentException(
          "requests and errors must be >= 0, got: " + requests + " and " + errors);
    }
    if (requests != null && errors != null && errors > requests) {
      throw new IllegalArgumentException(
          "errors must not exceed the " + requests + " requests, got: " + errors);
    }
  }

  private static void checkOrder(
      @Nullable Double minNs, SortedMap<Integer, Double> quantilesNs, @Nullable Double maxNs) {
    double last = minNs == null ? 0 : minNs;
    for (Map.Entry<Integer, Double> quantile : quantilesNs.entrySet()) {
      if (quantile.getKey() < 1 || quantile.getKey() >= PERMILLE) {
        throw new IllegalArgumentException(
            "a quantile must be 1..999 permille, got: " + quantile.getKey());
      }
      String name = "the latency of quantile " + quantile.getKey() / 10.0 + "%";
      check(name, quantile.getValue());
      if (quantile.getValue() < last) {
        throw new IllegalArgumentException(name + " is lower than that of the previous quantile");
      }
      last = quantile.getValue();
    }
    if (maxNs != null && maxNs < last) {
      throw new IllegalArgumentException(
          "the maximum latency is lower than another reported latency");
    }
  }

  /** Whether there is any figure at all. */
  public boolean any() {
    return okPerSec != null
        || requests != null
        || errors != null
        || meanNs != null
        || minNs != null
        || maxNs != null
        || !quantilesNs.isEmpty();
  }

  /** Requests that succeeded; NaN if that is not known. */
  public double okCount() {
    if (requests == null) {
      return Double.NaN;
    }
    return errors == null ? requests : requests - errors;
  }

  /** Returns mean requests in flight, as throughput × latency (Little 1961); NaN if unknown. */
  public double underWay() {
    return okPerSec == null || meanNs == null ? Double.NaN : okPerSec * meanNs / 1e9;
  }
}
