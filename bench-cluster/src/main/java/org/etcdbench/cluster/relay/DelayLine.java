package org.etcdbench.cluster.relay;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A FIFO queue of the data in flight in one direction, with a release time for each chunk. Delays
 * overlap, so they do not limit throughput. Not thread-safe.
 *
 * @param <T> the payload type
 */
final class DelayLine<T> {
  private final DelayCalculator calculator;
  private final Queue<Chunk<T>> chunks = new ArrayDeque<>();
  private long heldBytes;
  private long lastDueNs;
  private boolean begun;

  DelayLine(DelayCalculator calculator) {
    this.calculator = calculator;
  }

  /**
   * A delayed chunk of data.
   *
   * @param what the payload
   * @param readNs when the chunk was read
   * @param wakeNs when to release it
   */
  record Chunk<T>(T what, long readNs, long wakeNs) {}

  /** Queues a chunk that has just been read. */
  void add(T what, int bytes, long nowNs) {
    long dueNs = calculator.dueNs(nowNs);
    // jitter must not reorder chunks
    if (begun && dueNs - lastDueNs < 0) {
      dueNs = lastDueNs;
    }
    begun = true;
    lastDueNs = dueNs;
    heldBytes += bytes;
    chunks.add(new Chunk<>(what, nowNs, dueNs - calculator.earlyNs()));
  }

  /** Removes and returns the first chunk if it is due; otherwise returns null. */
  @Nullable Chunk<T> take(long nowNs) {
    Chunk<T> first = chunks.peek();
    return first == null || first.wakeNs() - nowNs > 0 ? null : chunks.remove();
  }

  /** Returns the non-negative time until the next chunk is due, or −1 if the queue is empty. */
  long nextInNs(long nowNs) {
    Chunk<T> first = chunks.peek();
    return first == null ? -1 : Math.max(0, first.wakeNs() - nowNs);
  }

  /** Frees capacity only after bytes are written, so that a slow reader causes backpressure. */
  void arrived(int bytes) {
    heldBytes -= bytes;
  }

  /** Whether the bytes in flight have reached the limit. */
  boolean full() {
    return heldBytes >= calculator.maxBytes();
  }

  /** Discards all chunks, passing each to the consumer for release. */
  void clear(Consumer<T> each) {
    chunks.forEach(chunk -> each.accept(chunk.what()));
    chunks.clear();
  }
}
