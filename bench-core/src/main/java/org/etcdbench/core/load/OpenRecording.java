package org.etcdbench.core.load;

import com.google.common.collect.Iterators;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.load.record.IterationRecorder;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.util.SpillFile;
import org.etcdbench.core.util.SpilledList;
import org.jspecify.annotations.Nullable;

/**
 * Records all windows of an open load in one recorder, so that memory depends only on the seconds
 * still open. Each window has its own range of seconds, and a request is recorded in the second in
 * which it was due. Thread-safe.
 */
final class OpenRecording {
  private static final long NS_PER_S = 1_000_000_000L;
  private static final String TEXT_OF_WINDOW = "\u0000";

  private final IterationRecorder recorder = new IterationRecorder();
  private final List<OpenWindow.Span> spans;

  /** The first second of each window, and the one after the last. */
  private final long[] firstSecond;

  OpenRecording(List<OpenWindow.Span> spans) {
    this.spans = spans;
    this.firstSecond = new long[spans.size() + 1];
    for (int i = 0; i < spans.size(); i++) {
      long lengthNs = spans.get(i).toNs() - spans.get(i).fromNs();
      firstSecond[i + 1] = firstSecond[i] + (lengthNs + NS_PER_S - 1) / NS_PER_S;
    }
  }

  IterationRecorder recorder() {
    return recorder;
  }

  /** Records a request that was due {@code dueNs} after the start of the load. */
  void record(int window, long dueNs, Outcome outcome, Slot slot, @Nullable String message) {
    record(window, dueNs, outcome, slot.member(), slot.intendedNs, slot.sentNs, slot.doneNs);
    if (message != null) {
      recorder.errorText(window + TEXT_OF_WINDOW, message);
    }
  }

  /** Records a request, or an event without a member, from explicit clock readings. */
  void record(
      int window,
      long dueNs,
      Outcome outcome,
      @Nullable String member,
      long intendedNs,
      long sentNs,
      long doneNs) {
    long inWindowNs = dueNs - spans.get(window).fromNs();
    recorder.record(
        outcome,
        member,
        firstSecond[window] * NS_PER_S + inWindowNs,
        Math.max(0, doneNs - intendedNs),
        Math.max(0, doneNs - sentNs),
        Math.max(0, sentNs - intendedNs));
  }

  /** Returns each window's recording. All threads must have stopped recording. */
  List<IterationRecording> finish() {
    return byWindow(recorder.finish(), spans.size());
  }

  /**
   * Releases the first windows, and returns what was not released before.
   *
   * @param lengthsNs how much of each; all but the last must be whole
   */
  List<IterationRecording> release(List<Long> lengthsNs, SpillFile file) {
    int last = lengthsNs.size() - 1;
    long second = firstSecond[last] + (lengthsNs.get(last) + NS_PER_S - 1) / NS_PER_S;
    return byWindow(recorder.release(second, file), lengthsNs.size());
  }

  private List<IterationRecording> byWindow(IterationRecording all, int count) {
    List<IntervalRecording> intervals = all.intervals();
    List<IterationRecording> windows = new ArrayList<>();
    int to = 0;
    for (int i = 0; i < count; i++) {
      long first = firstSecond[i];
      int from = to;
      while (to < intervals.size() && intervals.get(to).second() < firstSecond[i + 1]) {
        to++;
      }
      if (first == 0 && to == intervals.size()) {
        windows.add(new IterationRecording(all.outcomes(), texts(all, i), intervals));
      } else {
        Iterator<IntervalRecording> own =
            Iterators.transform(intervals.subList(from, to).iterator(), one -> one.earlier(first));
        windows.add(
            IterationRecording.of(SpilledList.derive(own, List.of(intervals)), texts(all, i)));
      }
    }
    return windows;
  }

  private static Map<String, Long> texts(IterationRecording all, int window) {
    String prefix = window + TEXT_OF_WINDOW;
    Map<String, Long> texts = new TreeMap<>();
    all.errorTexts()
        .forEach(
            (text, count) -> {
              if (text.startsWith(prefix)) {
                texts.put(text.substring(prefix.length()), count);
              }
            });
    return texts;
  }
}
