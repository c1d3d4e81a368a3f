package org.etcdbench.core.record;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.etcdbench.core.scenario.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * One thread's part of a recording. Holds a few seconds at a time, and hands finished ones to the
 * collector.
 */
final class ThreadRecorder {
  /** The limit on distinct error messages per heading. Further messages share one count. */
  private static final int MAX_ERROR_TEXTS = 50;

  private static final String OTHER_TEXTS = "(other failures)";

  /**
   * The ring size, a power of two. After a stall or timeout, an open load's requests can complete
   * many seconds out of order.
   */
  private static final int OPEN_SECONDS = 32;

  private final ConcurrentLinkedQueue<Slice> finished;
  private final int finishedAfter;
  private final Map<String, Long> errorTexts = new TreeMap<>();
  private final Map<String, Integer> kinds = new HashMap<>();
  private final @Nullable Slice[] open = new @Nullable Slice[OPEN_SECONDS];
  private long newest;

  /**
   * Creates a recorder for one thread.
   *
   * @param finished receives the finished seconds
   * @param finishedAfter the age in seconds after which a slice is finished; less than the ring
   *     size
   */
  ThreadRecorder(ConcurrentLinkedQueue<Slice> finished, int finishedAfter) {
    this.finished = finished;
    this.finishedAfter = finishedAfter;
  }

  void record(
      long tenths,
      Outcome outcome,
      @Nullable String member,
      long responseNs,
      long serviceNs,
      long startDelayNs) {
    long second = tenths / IntervalRecording.TENTHS;
    Slice slice = open[(int) second & (OPEN_SECONDS - 1)];
    if (slice == null || slice.second != second) {
      slice = next(second);
    }
    slice.record(
        Math.floorMod(tenths, IntervalRecording.TENTHS),
        outcome,
        member,
        responseNs,
        serviceNs,
        startDelayNs);
  }

  private Slice next(long second) {
    int place = (int) second & (OPEN_SECONDS - 1);
    flush(place);
    Slice slice = new Slice(second);
    open[place] = slice;
    if (second > newest) {
      newest = second;
      flushFinished();
    }
    return slice;
  }

  private void flushFinished() {
    for (int place = 0; place < OPEN_SECONDS; place++) {
      Slice slice = open[place];
      if (slice != null && slice.second < newest - finishedAfter) {
        flush(place);
      }
    }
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

  /** Hands over all open seconds. Call on the recording thread, or after it has stopped. */
  void flush() {
    for (int place = 0; place < OPEN_SECONDS; place++) {
      flush(place);
    }
  }

  private void flush(int place) {
    Slice slice = open[place];
    if (slice != null) {
      finished.add(slice);
      open[place] = null;
    }
  }

  /** The number of open seconds. */
  int held() {
    return (int) Arrays.stream(open).filter(Objects::nonNull).count();
  }

  Map<String, Long> errorTexts() {
    return errorTexts;
  }
}
