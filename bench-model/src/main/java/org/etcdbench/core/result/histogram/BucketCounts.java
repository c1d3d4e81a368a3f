package org.etcdbench.core.result.histogram;

/**
 * The buckets of a histogram that contain values, in ascending order. The buckets are those of
 * {@link Histograms#create}.
 */
final class BucketCounts {
  /** The narrowest buckets are 64 ns wide: the resolution, rounded down to a power of two. */
  private static final int NARROWEST_BITS = 6;

  /** With 3 significant digits, each doubling of the value has 1,024 buckets. */
  private static final int DOUBLING_BITS = 10;

  /** The number of buckets that cover {@link Histograms#HIGHEST_NS}. */
  static final int BUCKETS = 19 << DOUBLING_BITS;

  private final int[] buckets;
  private final long[] counts;
  private int size;
  private long total;

  BucketCounts(int capacity) {
    buckets = new int[Math.min(capacity, BUCKETS)];
    counts = new long[buckets.length];
  }

  /** Adds a bucket that is higher than all earlier ones. */
  void append(int bucket, long count) {
    buckets[size] = bucket;
    counts[size++] = count;
    total += count;
  }

  int size() {
    return size;
  }

  int bucket(int position) {
    return buckets[position];
  }

  long count(int position) {
    return counts[position];
  }

  long total() {
    return total;
  }

  BucketCounts plus(BucketCounts other) {
    BucketCounts sum = new BucketCounts(size + other.size);
    int mine = 0;
    int theirs = 0;
    while (mine < size || theirs < other.size) {
      int myNext = mine < size ? buckets[mine] : BUCKETS;
      int theirNext = theirs < other.size ? other.buckets[theirs] : BUCKETS;
      long count = myNext <= theirNext ? counts[mine++] : 0;
      count += theirNext <= myNext ? other.counts[theirs++] : 0;
      sum.append(Math.min(myNext, theirNext), count);
    }
    return sum;
  }

  long percentileNs(double percent) {
    // Round down, so that a rounding error in the percentage cannot select the next value.
    double rank = Math.max(1, Math.min(Math.nextDown(percent), 100) * total / 100);
    long reached = 0;
    for (int position = 0; position < size; position++) {
      reached += counts[position];
      if (reached >= rank) {
        return percent == 0 ? lowestNs(buckets[position]) : highestNs(buckets[position]);
      }
    }
    return 0;
  }

  /** The bucket of a value that is not negative. It may lie beyond the last one. */
  static int bucketOf(long valueNs) {
    long units = valueNs >> NARROWEST_BITS;
    int doublings = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(units) - DOUBLING_BITS - 1);
    return (doublings << DOUBLING_BITS) + (int) (units >> doublings);
  }

  static long highestNs(int bucket) {
    return lowestNs(bucket + 1) - 1;
  }

  private static long lowestNs(int bucket) {
    int doublings = Math.max(0, (bucket >> DOUBLING_BITS) - 1);
    return (long) (bucket - (doublings << DOUBLING_BITS)) << (NARROWEST_BITS + doublings);
  }
}
