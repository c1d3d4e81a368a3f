package org.etcdbench.core.load;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import org.etcdbench.core.util.SplitMix64;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a window, or a random sample if they are many. A hash of the due time chooses
 * them, so the choice cannot favor fast or slow ones. Thread-safe; once it is full, it is rarely
 * written.
 */
final class RequestSample {
  private static final int MAX_SIZE = 4096;

  /** Bounds the memory of a load with many phases at about 10 MB. */
  private static final int MAX_SIZE_OF_LOAD = 32 * MAX_SIZE;

  private final int size;
  private final AtomicReferenceArray<@Nullable Entry> buckets;

  /** Buckets lose some requests even if there are few, and then each of them matters. */
  private final AtomicReferenceArray<@Nullable Entry> first;

  private final AtomicInteger firstCount = new AtomicInteger();

  /**
   * A request that succeeded or timed out.
   *
   * @param dueNs since the start of the load
   * @param kind its type in a mix
   */
  record Entry(long dueNs, long responseNs, boolean timedOut, int kind, String member) {}

  /** Creates the sample for one of this many windows of a load. */
  RequestSample(int windows) {
    this.size = Math.min(MAX_SIZE, MAX_SIZE_OF_LOAD / windows);
    this.buckets = new AtomicReferenceArray<>(size);
    this.first = new AtomicReferenceArray<>(size);
  }

  /** Each bucket keeps the request with the lowest hash. */
  void add(long dueNs, long responseNs, boolean timedOut, int kind, String member) {
    int index = firstCount.get() < size ? firstCount.getAndIncrement() : size;
    if (index < size) {
      first.set(index, new Entry(dueNs, responseNs, timedOut, kind, member));
    }
    long hash = SplitMix64.mix(dueNs);
    int bucket = Math.floorMod(hash, size);
    Entry kept = buckets.get(bucket);
    while (kept == null || hash < SplitMix64.mix(kept.dueNs())) {
      buckets.compareAndSet(bucket, kept, new Entry(dueNs, responseNs, timedOut, kind, member));
      kept = buckets.get(bucket);
    }
  }

  /** The sample, in the order in which it was due. */
  List<Entry> entries() {
    return IntStream.range(0, size)
        .mapToObj((firstCount.get() < size ? first : buckets)::get)
        .filter(Objects::nonNull)
        .sorted(Comparator.comparingLong(Entry::dueNs))
        .toList();
  }
}
