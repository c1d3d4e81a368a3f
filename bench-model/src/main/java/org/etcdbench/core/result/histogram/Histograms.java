package org.etcdbench.core.result.histogram;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleToLongFunction;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/**
 * Computes with encoded histograms. HdrHistogram allocates and scans every bucket, although few
 * contain values, which is slow for the hundreds of histograms in a result.
 *
 * <p>Only intact histograms with the layout of {@link #create} are read directly. All others are
 * decoded, so HdrHistogram decides what is valid. Each method that reads a histogram throws {@link
 * IllegalArgumentException} if its encoding is invalid.
 */
public final class Histograms {
  /** Significant decimal digits of every histogram. */
  public static final int DIGITS = 3;

  /** The smallest latency difference that histograms resolve. */
  public static final long RESOLUTION_NS = 100;

  /** A histogram grows if it records a greater value. */
  static final long HIGHEST_NS = 10_000_000_000L;

  private Histograms() {}

  /** Receives the buckets of a histogram. */
  @FunctionalInterface
  public interface BucketConsumer {
    void accept(long highestNs, long count);
  }

  /** A merged histogram, and the number of its values. */
  public record Merged(String histogram, long count) {}

  /** Creates an empty, auto-resizing histogram. */
  public static Histogram create() {
    Histogram histogram = new Histogram(RESOLUTION_NS, HIGHEST_NS, DIGITS);
    histogram.setAutoResize(true);
    return histogram;
  }

  /** Returns the compressed V2 encoding, in Base64. */
  public static String encode(Histogram histogram) {
    ByteBuffer buffer = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
    int length = histogram.encodeIntoCompressedByteBuffer(buffer);
    return Base64.getEncoder().encodeToString(Arrays.copyOf(buffer.array(), length));
  }

  /**
   * Encodes values as if they had been recorded in a histogram from {@link #create}, without
   * allocating one. Sorts the array.
   *
   * @return empty if a value lies outside that histogram's initial range
   */
  public static Optional<String> encodeValues(long[] valuesNs) {
    Arrays.sort(valuesNs);
    BucketCounts counts = new BucketCounts(valuesNs.length);
    int next = 0;
    while (next < valuesNs.length) {
      int first = next;
      if (valuesNs[first] < 0 || valuesNs[first] > HIGHEST_NS) {
        return Optional.empty();
      }
      int bucket = BucketCounts.bucketOf(valuesNs[first]);
      while (next < valuesNs.length && valuesNs[next] <= BucketCounts.highestNs(bucket)) {
        next++;
      }
      counts.append(bucket, next - first);
    }
    return BucketEncoding.write(counts);
  }

  /** The inverse of {@link #encode}. */
  public static Histogram decode(String histogram) {
    try {
      byte[] bytes = Base64.getDecoder().decode(histogram);
      return Histogram.decodeFromCompressedByteBuffer(ByteBuffer.wrap(bytes), 0);
    } catch (DataFormatException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("not a compressed HdrHistogram: " + e.getMessage(), e);
    }
  }

  /** The number of values in the histogram. */
  public static long total(String histogram) {
    return BucketEncoding.read(histogram)
        .map(BucketCounts::total)
        .orElseGet(() -> decode(histogram).getTotalCount());
  }

  /** Passes the buckets that contain values to the consumer, in ascending order. */
  public static void forEachBucket(String histogram, BucketConsumer consumer) {
    Optional<BucketCounts> read = BucketEncoding.read(histogram);
    if (read.isEmpty()) {
      for (HistogramIterationValue bucket : decode(histogram).recordedValues()) {
        consumer.accept(bucket.getValueIteratedTo(), bucket.getCountAtValueIteratedTo());
      }
      return;
    }
    BucketCounts counts = read.get();
    for (int position = 0; position < counts.size(); position++) {
      consumer.accept(BucketCounts.highestNs(counts.bucket(position)), counts.count(position));
    }
  }

  /** Merges histograms into one with the layout of {@link #create}. */
  public static Merged merge(List<String> parts) {
    return sum(parts)
        .flatMap(sum -> BucketEncoding.write(sum).map(text -> new Merged(text, sum.total())))
        .orElseGet(
            () -> {
              Histogram all = decodedSum(parts);
              return new Merged(encode(all), all.getTotalCount());
            });
  }

  /** The equivalent of {@link Histogram#getValueAtPercentile}. */
  public static DoubleToLongFunction percentilesNs(String histogram) {
    Optional<BucketCounts> read = BucketEncoding.read(histogram);
    return read.isPresent() ? read.get()::percentileNs : decode(histogram)::getValueAtPercentile;
  }

  /** The percentiles of the merged histograms. */
  public static DoubleToLongFunction percentilesNs(List<String> parts) {
    if (parts.size() == 1) {
      return percentilesNs(parts.get(0));
    }
    Optional<BucketCounts> sum = sum(parts);
    return sum.isPresent() ? sum.get()::percentileNs : decodedSum(parts)::getValueAtPercentile;
  }

  private static Optional<BucketCounts> sum(List<String> parts) {
    BucketCounts sum = new BucketCounts(0);
    for (String part : parts) {
      Optional<BucketCounts> counts = BucketEncoding.read(part);
      if (counts.isEmpty()) {
        return counts;
      }
      sum = sum.plus(counts.get());
    }
    return Optional.of(sum);
  }

  private static Histogram decodedSum(List<String> parts) {
    Histogram all = create();
    parts.forEach(part -> all.add(decode(part)));
    return all;
  }
}
