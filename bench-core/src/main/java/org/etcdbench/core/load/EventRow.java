package org.etcdbench.core.load;

import java.util.List;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.IntStream;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.util.SpillFile;

/** Records the events of one row of watchers. Thread-safe until {@link #finish}. */
final class EventRow {
  private final WindowedLoop load;
  private final boolean untilLastEvent;
  private final OpenRecording recording;
  private final List<EventWindow> windows;
  private final LongAccumulator lastEventNs = new LongAccumulator(Math::max, 0);

  /**
   * Creates the row for an unstarted load.
   *
   * @param untilLastEvent whether the row's window stays open until the last event has arrived, so
   *     that it cannot fall behind. This requires a load with one window.
   */
  EventRow(WindowedLoop load, boolean untilLastEvent) {
    this.load = load;
    this.untilLastEvent = untilLastEvent;
    List<OpenWindow.Span> spans = load.spans();
    this.recording = new OpenRecording(spans);
    this.windows =
        spans.stream().map(span -> new EventWindow(new RequestSample(spans.size()))).toList();
  }

  /** Records the event of a measured write, from clock readings. */
  void arrived(long intendedNs, long sentNs, long receivedNs) {
    long dueNs = load.sinceBeganNs(intendedNs);
    int window = load.windowOf(intendedNs);
    recording.record(window, dueNs, Outcome.OK, null, intendedNs, sentNs, receivedNs);
    if (untilLastEvent) {
      lastEventNs.accumulate(dueNs + (receivedNs - intendedNs));
    } else {
      windows
          .get(window)
          .arrived(dueNs, receivedNs - intendedNs, load.isWithin(window, receivedNs));
    }
  }

  void collect() {
    recording.recorder().collect();
  }

  /** See {@link OpenRecording#release}. */
  List<IterationRecording> release(List<Long> lengthsNs, SpillFile file) {
    return recording.release(lengthsNs, file);
  }

  /** Returns one part for each window that the load began. */
  List<LoopResult.Part> finish(List<LoopResult> writes) {
    List<IterationRecording> events = recording.finish();
    if (untilLastEvent) {
      LoopResult only = writes.get(0);
      return List.of(
          new LoopResult.Part(
              events.get(0),
              only.generator().part(0, null),
              Math.max(only.windowNs(), lastEventNs.get())));
    }
    return IntStream.range(0, writes.size())
        .mapToObj(i -> windows.get(i).result(events.get(i), writes.get(i)))
        .toList();
  }
}
