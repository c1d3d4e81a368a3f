package org.etcdbench.core.record;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.internal.SpillFile;
import org.etcdbench.core.internal.SpilledList;

/** The seconds that a recorder has moved out of the heap. Not thread-safe. */
final class ReleasedSeconds {
  private final SpilledList.Builder<IntervalRecording> inOrder;

  /** Additions to seconds that were already written, from requests that took very long. */
  private final List<IntervalRecording> late = new ArrayList<>();

  private long nextSecond;

  ReleasedSeconds(SpillFile file) {
    this.inOrder = new SpilledList.Builder<>(file, new IntervalCodec());
  }

  /** Adds seconds that are sorted, and have one entry for each outcome. */
  void add(List<IntervalRecording> intervals) {
    long firstNew = nextSecond;
    for (IntervalRecording interval : intervals) {
      if (interval.second() < firstNew) {
        late.add(interval);
      } else {
        inOrder.add(interval);
        nextSecond = interval.second() + 1;
      }
    }
  }

  /** Adds the last seconds, and returns all of them in order. */
  List<IntervalRecording> finish(List<IntervalRecording> last) {
    add(last);
    return late.isEmpty() ? inOrder.build() : Intervals.merge(List.of(inOrder.build(), late));
  }
}
