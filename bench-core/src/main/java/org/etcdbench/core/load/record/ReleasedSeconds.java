package org.etcdbench.core.load.record;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.derived.OutcomeSums;
import org.etcdbench.core.util.SpillFile;
import org.etcdbench.core.util.SpilledList;

/** The seconds that a recorder has moved out of the heap. Not thread-safe. */
final class ReleasedSeconds {
  private final SpilledList.Builder<IntervalRecording> inOrder;

  /** Additions to seconds that were already written, from requests that took very long. */
  private final List<IntervalRecording> late = new ArrayList<>();

  /** Kept up to date, so that the end of a long iteration need not read its seconds again. */
  private List<OutcomeResult> totals = List.of();

  private long nextSecond;

  ReleasedSeconds(SpillFile file) {
    this.inOrder = new SpilledList.Builder<>(file, new IntervalCodec());
  }

  /** Adds seconds that are sorted, and have one entry for each outcome. */
  void add(IterationRecording more) {
    totals = OutcomeSums.of(Stream.concat(totals.stream(), more.outcomes().stream()));
    long firstNew = nextSecond;
    for (IntervalRecording interval : more.intervals()) {
      if (interval.second() < firstNew) {
        late.add(interval);
      } else {
        inOrder.add(interval);
        nextSecond = interval.second() + 1;
      }
    }
  }

  /** Adds the last seconds, and returns all of them in order. */
  IterationRecording finish(IterationRecording last) {
    add(last);
    return new IterationRecording(
        totals,
        last.errorTexts(),
        late.isEmpty() ? inOrder.build() : Intervals.merge(List.of(inOrder.build(), late)));
  }
}
