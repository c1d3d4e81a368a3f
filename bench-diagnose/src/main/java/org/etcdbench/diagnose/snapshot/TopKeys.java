package org.etcdbench.diagnose.snapshot;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** The keys with the highest counts, given that a key's count only grows. Not thread-safe. */
final class TopKeys {
  private static final int SIZE = 10;

  private final Map<ByteBuffer, Long> counts = new HashMap<>();
  private long threshold;

  void offer(byte[] key, long count) {
    if (count <= threshold) {
      return;
    }
    counts.put(ByteBuffer.wrap(key), count);
    if (counts.size() > SIZE) {
      Map.Entry<ByteBuffer, Long> lowest =
          Collections.min(counts.entrySet(), Map.Entry.comparingByValue());
      threshold = lowest.getValue();
      counts.remove(lowest.getKey());
    }
  }

  /** Describes each key and its count, the highest first. */
  @SuppressWarnings("ByteBufferBackingArray") // each buffer wraps a whole key
  <T> List<T> map(BiFunction<byte[], Long, T> describe) {
    return counts.entrySet().stream()
        .sorted(
            Map.Entry.<ByteBuffer, Long>comparingByValue()
                .reversed()
                .thenComparing(Map.Entry.comparingByKey()))
        .map(one -> describe.apply(one.getKey().array(), one.getValue()))
        .toList();
  }
}
