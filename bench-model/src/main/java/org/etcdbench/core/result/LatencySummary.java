package org.etcdbench.core.result;

import java.util.List;
import java.util.function.DoubleToLongFunction;
import org.etcdbench.core.result.histogram.Histograms;
import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * The summary statistics of a latency distribution, as stored in {@code run.json}. Percentiles are
 * accurate to 0.1%. Without values, they are null and the maximum is 0.
 */
public record LatencySummary(
    long count,
    long sumNs,
    long maxNs,
    @Nullable Long p50Ns,
    @Nullable Long p90Ns,
    @Nullable Long p99Ns,
    @Nullable Long p999Ns) {

  public LatencySummary {
    Require.atLeast("count", count, 0);
    if (count > 0 && (p50Ns == null || p90Ns == null || p99Ns == null || p999Ns == null)) {
      throw new IllegalArgumentException(
          "p50Ns, p90Ns, p99Ns and p999Ns are required when there are " + count + " values");
    }
  }

  /** Summarizes a distribution. */
  public static LatencySummary of(Latency latency) {
    return of(List.of(latency));
  }

  /** Summarizes several distributions as one, without encoding their merged histogram. */
  static LatencySummary of(List<Latency> parts) {
    long count = parts.stream().mapToLong(Latency::count).sum();
    long sumNs = parts.stream().mapToLong(Latency::sumNs).sum();
    long maxNs = parts.stream().mapToLong(Latency::maxNs).max().orElse(0);
    DoubleToLongFunction percentilesNs =
        Histograms.percentilesNs(parts.stream().map(Latency::histogram).toList());
    if (count == 0) {
      return new LatencySummary(0, sumNs, maxNs, null, null, null, null);
    }
    // The histogram returns a bucket's upper bound, which may exceed the maximum.
    return new LatencySummary(
        count,
        sumNs,
        maxNs,
        Math.min(percentilesNs.applyAsLong(50), maxNs),
        Math.min(percentilesNs.applyAsLong(90), maxNs),
        Math.min(percentilesNs.applyAsLong(99), maxNs),
        Math.min(percentilesNs.applyAsLong(99.9), maxNs));
  }

  /** The mean in nanoseconds; NaN if there are no values. */
  public double meanNs() {
    return count == 0 ? Double.NaN : (double) sumNs / count;
  }

  /** The greatest value in nanoseconds; NaN if there are no values. */
  public double greatestNs() {
    return count == 0 ? Double.NaN : maxNs;
  }

  /** The median in nanoseconds; NaN if there are no values. */
  public double medianNs() {
    return orNaN(p50Ns);
  }

  /** The 90th percentile in nanoseconds; NaN if there are no values. */
  public double percentile90Ns() {
    return orNaN(p90Ns);
  }

  /** The 99th percentile in nanoseconds; NaN if there are no values. */
  public double percentile99Ns() {
    return orNaN(p99Ns);
  }

  /** The 99.9th percentile in nanoseconds; NaN if there are no values. */
  public double percentile999Ns() {
    return orNaN(p999Ns);
  }

  private static double orNaN(@Nullable Long value) {
    return value == null ? Double.NaN : value;
  }
}
