package org.etcdbench.core.result;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.histogram.Histograms;

/**
 * A latency distribution. Count, mean, minimum and maximum are exact. Quantiles come from a
 * histogram with 3 significant digits, and are accurate to 0.1%.
 *
 * @param minNs 0 if there are no values
 * @param maxNs 0 if there are no values
 * @param histogram the compressed HdrHistogram V2, in Base64
 */
public record Latency(long count, long sumNs, long minNs, long maxNs, String histogram) {

  /** Significant decimal digits of every histogram. */
  public static final int DIGITS = Histograms.DIGITS;

  /** The smallest latency difference that histograms resolve. */
  public static final long RESOLUTION_NS = Histograms.RESOLUTION_NS;

  /** Creates an empty, auto-resizing histogram for recording or merging. */
  public static Histogram newHistogram() {
    return Histograms.create();
  }

  /** Summarises a histogram. */
  public static Latency of(Histogram histogram, long sumNs, long minNs, long maxNs) {
    return of(Histograms.encode(histogram), histogram.getTotalCount(), sumNs, minNs, maxNs);
  }

  private static Latency of(String histogram, long count, long sumNs, long minNs, long maxNs) {
    return new Latency(count, sumNs, count == 0 ? 0 : minNs, count == 0 ? 0 : maxNs, histogram);
  }

  /** Summarizes single values. */
  public static Latency ofValues(long... valuesNs) {
    Histogram histogram = newHistogram();
    LongStream.of(valuesNs).forEach(histogram::recordValue);
    LongSummaryStatistics exact = LongStream.of(valuesNs).summaryStatistics();
    return of(histogram, exact.getSum(), exact.getMin(), exact.getMax());
  }

  /** Combines several distributions into one. */
  public static Latency merge(List<Latency> parts) {
    if (parts.size() == 1 && parts.get(0).count() > 0) {
      return parts.get(0);
    }
    List<String> histograms = new ArrayList<>();
    long sumNs = 0;
    long minNs = Long.MAX_VALUE;
    long maxNs = 0;
    for (Latency part : parts) {
      if (part.count() > 0) {
        histograms.add(part.histogram());
        sumNs += part.sumNs();
        minNs = Math.min(minNs, part.minNs());
        maxNs = Math.max(maxNs, part.maxNs());
      }
    }
    Histograms.Merged all = Histograms.merge(histograms);
    return of(all.histogram(), all.count(), sumNs, minNs, maxNs);
  }

  /** How many values exceed this many nanoseconds, to the histogram's resolution. */
  public long countAbove(long limitNs) {
    return maxNs <= limitNs ? 0 : count - decode().getCountBetweenValues(0, limitNs);
  }

  /** The exact mean in nanoseconds; NaN if there are no values. */
  public double meanNs() {
    return count == 0 ? Double.NaN : (double) sumNs / count;
  }

  /**
   * A percentile in nanoseconds, exact to 0.1 %; NaN if there are no values.
   *
   * @param percent 0..100
   */
  public double percentileNs(double percent) {
    // The histogram returns a bucket's upper bound, which may exceed the maximum.
    return count == 0
        ? Double.NaN
        : Math.min(Histograms.percentilesNs(histogram).applyAsLong(percent), maxNs);
  }

  /**
   * Decodes the histogram.
   *
   * @throws IllegalArgumentException if the encoding is invalid
   */
  public Histogram decode() {
    return Histograms.decode(histogram);
  }
}
