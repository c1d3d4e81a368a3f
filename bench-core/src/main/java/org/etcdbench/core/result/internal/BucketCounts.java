package org.etcdbench.core.result.internal;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.function.DoubleToLongFunction;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.Latency;
import org.jspecify.annotations.Nullable;

/**
 * Counts and percentiles read directly from encoded histograms. {@link Latency#decode} allocates
 * and scans every bucket, although few contain values, which is slow for the hundreds of histograms
 * in a result.
 *
 * <p>Only intact histograms with the layout of {@link Latency#newHistogram} are read directly. All
 * others are decoded, so HdrHistogram decides what is valid.
 */
public final class BucketCounts {
  private static final int COMPRESSED_V2_COOKIE = 0x1c849314;
  private static final int V2_COOKIE = 0x1c849313;
  private static final int HEADER_BYTES = 40;
  private static final long HIGHEST_NS = Latency.newHistogram().getHighestTrackableValue();

  /** The narrowest buckets are 64 ns wide: the resolution, rounded down to a power of two. */
  private static final int NARROWEST_BITS = 6;

  /** With 3 significant digits, each doubling of the value has 1,024 buckets. */
  private static final int DOUBLING_BITS = 10;

  /** The number of buckets that cover {@link #HIGHEST_NS}. */
  private static final int BUCKETS = 19 << DOUBLING_BITS;

  /** Longer numbers are left to HdrHistogram, so that the total cannot overflow. */
  private static final int MAX_NUMBER_BYTES = 6;

  private static final int BITS_PER_BYTE = 7;
  private static final int LOW_BITS = (1 << BITS_PER_BYTE) - 1;
  private static final int UNUSUAL = -1;

  private BucketCounts() {}

  /**
   * The number of values in the histogram.
   *
   * @throws IllegalArgumentException if the encoding is invalid
   */
  public static long total(Latency latency) {
    long total = read(latency, null);
    return total == UNUSUAL ? latency.decode().getTotalCount() : total;
  }

  /**
   * Merges histograms, and returns the equivalent of {@link Histogram#getValueAtPercentile}.
   *
   * @throws IllegalArgumentException if an encoding is invalid
   */
  public static DoubleToLongFunction percentilesNs(List<Latency> parts) {
    long[] counts = new long[BUCKETS];
    for (Latency part : parts) {
      if (read(part, counts) == UNUSUAL) {
        Histogram all = Latency.newHistogram();
        parts.stream().map(Latency::decode).forEach(all::add);
        return all::getValueAtPercentile;
      }
    }
    for (int bucket = 1; bucket < BUCKETS; bucket++) {
      counts[bucket] += counts[bucket - 1];
    }
    return percent -> percentileNs(counts, percent);
  }

  private static long percentileNs(long[] cumulative, double percent) {
    long total = cumulative[BUCKETS - 1];
    if (total == 0) {
      return 0;
    }
    // Round down, so that a rounding error in the percentage cannot select the next value.
    double rank = Math.max(1, Math.min(Math.nextDown(percent), 100) * total / 100);
    int low = 0;
    int high = BUCKETS - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (cumulative[middle] < rank) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return percent == 0 ? lowestNs(low) : lowestNs(low + 1) - 1;
  }

  private static long lowestNs(int bucket) {
    int doublings = Math.max(0, (bucket >> DOUBLING_BITS) - 1);
    return (long) (bucket - (doublings << DOUBLING_BITS)) << (NARROWEST_BITS + doublings);
  }

  /** Adds a histogram to {@code counts}, if given. Returns its total, or {@link #UNUSUAL}. */
  static long read(Latency latency, long @Nullable [] counts) {
    byte[] numbers = payload(latency.histogram());
    if (numbers == null) {
      return UNUSUAL;
    }
    long total = 0;
    long bucket = 0;
    int at = 0;
    while (at < numbers.length) {
      // ZigZag LEB128: a count, or the negated length of a series of empty buckets
      long bits = 0;
      int length = 0;
      do {
        if (at == numbers.length || length == MAX_NUMBER_BYTES) {
          return UNUSUAL;
        }
        bits |= (long) (numbers[at] & LOW_BITS) << (BITS_PER_BYTE * length++);
      } while (numbers[at++] < 0);
      long number = (bits >>> 1) ^ -(bits & 1);
      bucket += number < 0 ? -number : 1;
      if (bucket > BUCKETS) {
        return UNUSUAL;
      }
      if (number > 0) {
        total += number;
        if (counts != null) {
          counts[(int) bucket - 1] += number;
        }
      }
    }
    return total;
  }

  /** The uncompressed counts; null if the histogram is damaged or has another layout. */
  private static byte @Nullable [] payload(String histogram) {
    Inflater inflater = new Inflater();
    try {
      ByteBuffer stored = ByteBuffer.wrap(Base64.getDecoder().decode(histogram));
      if (stored.remaining() < 2 * Integer.BYTES
          || stored.getInt() != COMPRESSED_V2_COOKIE
          || stored.getInt() != stored.remaining()) {
        return null;
      }
      inflater.setInput(stored);
      ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
      if (inflater.inflate(header.array()) != HEADER_BYTES || header.getInt() != V2_COOKIE) {
        return null;
      }
      int length = header.getInt();
      if (length < 0 || length > BUCKETS * MAX_NUMBER_BYTES || !hasUsualLayout(header)) {
        return null;
      }
      byte[] numbers = new byte[length];
      return inflater.inflate(numbers) == length && inflater.finished() ? numbers : null;
    } catch (DataFormatException | IllegalArgumentException e) {
      return null;
    } finally {
      inflater.end();
    }
  }

  /** Checks the index offset, the precision, the range and the conversion ratio. */
  private static boolean hasUsualLayout(ByteBuffer header) {
    return header.getInt() == 0
        && header.getInt() == Latency.DIGITS
        && header.getLong() == Latency.RESOLUTION_NS
        && header.getLong() == HIGHEST_NS
        && header.getDouble() == 1;
  }
}
