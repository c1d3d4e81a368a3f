package org.etcdbench.core.load.record;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import org.etcdbench.core.scenario.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Passes single requests from one recording thread to the collector, without a lock. Each takes 36
 * bytes until it is collected.
 */
final class RequestQueue {
  /** Every pair of a thread and a request type holds one chunk, even while it is idle. */
  private static final int CHUNK_SIZE = 32;

  private static final int NUMBERS = 4;
  private static final Outcome[] OUTCOMES = Outcome.values();

  /** Only the recording thread uses this. */
  private Chunk tail = new Chunk();

  // Only the collector uses these.
  private Chunk head = tail;
  private int taken;

  private static final class Chunk {
    private final long[] numbers = new long[NUMBERS * CHUNK_SIZE];
    private final @Nullable String[] members = new @Nullable String[CHUNK_SIZE];
    private final AtomicInteger size = new AtomicInteger();
    private volatile @Nullable Chunk next;
  }

  /** Adds a request. Recording thread only. */
  @SuppressWarnings("EnumOrdinal") // the ordinal never leaves this queue
  void add(
      long tenths,
      Outcome outcome,
      @Nullable String member,
      long responseNs,
      long serviceNs,
      long startDelayNs) {
    Chunk chunk = tail;
    int index = chunk.size.getPlain();
    int at = NUMBERS * index;
    chunk.numbers[at] = tenths * OUTCOMES.length + outcome.ordinal();
    chunk.numbers[at + 1] = responseNs;
    chunk.numbers[at + 2] = serviceNs;
    chunk.numbers[at + 3] = startDelayNs;
    chunk.members[index] = member;
    if (index + 1 == CHUNK_SIZE) {
      tail = new Chunk();
      chunk.next = tail;
    }
    chunk.size.setRelease(index + 1);
  }

  /** Records the requests added so far in the slices of their seconds. Collector only. */
  void drainTo(LongFunction<Slice> slices) {
    for (int size = head.size.getAcquire(); taken < size; size = head.size.getAcquire()) {
      for (; taken < size; taken++) {
        int at = NUMBERS * taken;
        long tenths = head.numbers[at] / OUTCOMES.length;
        slices
            .apply(tenths / IntervalRecording.TENTHS)
            .record(
                (int) (tenths % IntervalRecording.TENTHS),
                OUTCOMES[(int) (head.numbers[at] % OUTCOMES.length)],
                head.members[taken],
                head.numbers[at + 1],
                head.numbers[at + 2],
                head.numbers[at + 3]);
      }
      if (taken < CHUNK_SIZE) {
        return;
      }
      Chunk drained = head;
      head = Objects.requireNonNull(drained.next);
      taken = 0;
      // A dead chunk in the old generation would keep all later ones alive.
      drained.next = null;
    }
  }
}
