package org.etcdbench.core.load.record;

import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongFunction;
import org.etcdbench.core.scenario.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * One thread's part of a recording. It passes each request to the collector, so that a rare request
 * needs no histogram of its own. Only a busy second gets a slice, which keeps the collector's work
 * bounded at any rate.
 */
final class ThreadRecorder {
  /** The limit on distinct error messages per heading. Further messages share one count. */
  private static final int MAX_ERROR_TEXTS = 50;

  private static final String OTHER_TEXTS = "(other failures)";

  /** The requests of one second that are passed on singly. A slice takes as much as 4,500. */
  static final int SINGLE_REQUESTS = 1024;

  private final RequestQueue single = new RequestQueue();
  private final Queue<Slice> finished = new ConcurrentLinkedQueue<>();
  private final Map<String, Long> errorTexts = new ConcurrentSkipListMap<>();
  private final Map<String, Integer> kinds = new HashMap<>();
  private long newestSecond;
  private int singleInNewest;

  /** The further requests of the newest second; null while they are few. */
  private @Nullable Slice busy;

  void record(
      long tenths,
      Outcome outcome,
      @Nullable String member,
      long responseNs,
      long serviceNs,
      long startDelayNs) {
    Slice slice = sliceOf(tenths / IntervalRecording.TENTHS);
    if (slice == null) {
      single.add(tenths, outcome, member, responseNs, serviceNs, startDelayNs);
    } else {
      int tenth = (int) (tenths % IntervalRecording.TENTHS);
      slice.record(tenth, outcome, member, responseNs, serviceNs, startDelayNs);
    }
  }

  /** Returns null if the request is to be passed on singly. */
  private @Nullable Slice sliceOf(long second) {
    if (second < newestSecond) {
      return null;
    }
    if (second > newestSecond) {
      flush();
      newestSecond = second;
      singleInNewest = 0;
    }
    if (busy == null && singleInNewest++ >= SINGLE_REQUESTS) {
      busy = Slice.forMany(second);
    }
    return busy;
  }

  void errorText(String heading, String text) {
    String full = heading + text;
    boolean known = errorTexts.containsKey(full) || reserveErrorText(heading);
    errorTexts.merge(known ? full : heading + OTHER_TEXTS, 1L, Long::sum);
  }

  /** Reserves room for another distinct message; returns false at the heading's limit. */
  private boolean reserveErrorText(String heading) {
    return kinds.merge(heading, 1, (before, one) -> Math.min(before + one, MAX_ERROR_TEXTS + 1))
        <= MAX_ERROR_TEXTS;
  }

  /** Hands over a busy second. Call on the recording thread, or after it has stopped. */
  void flush() {
    Slice slice = busy;
    if (slice != null) {
      busy = null;
      finished.add(slice);
    }
  }

  /** Adds what was handed over to the slices of its seconds. Collector only. */
  void drainTo(LongFunction<Slice> slices) {
    single.drainTo(slices);
    for (Slice slice = finished.poll(); slice != null; slice = finished.poll()) {
      slices.apply(slice.second).add(slice);
    }
  }

  /** The count of each message so far. Any thread may read it. */
  Map<String, Long> errorTexts() {
    return errorTexts;
  }
}
