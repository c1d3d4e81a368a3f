package org.etcdbench.core.load.record;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.etcdbench.core.util.SpilledList;
import org.jspecify.annotations.Nullable;

/** Merges lists of seconds one second at a time, because they may not fit in the heap. */
final class Intervals {
  private static final Comparator<IntervalRecording> ORDER =
      Comparator.comparingLong(IntervalRecording::second).thenComparing(IntervalRecording::outcome);

  private Intervals() {}

  /** Returns one entry for each second and outcome, in that order. */
  static List<IntervalRecording> merge(List<List<IntervalRecording>> lists) {
    PeekingIterator<IntervalRecording> all =
        Iterators.peekingIterator(
            Iterators.mergeSorted(lists.stream().map(Intervals::sorted).toList(), ORDER));
    Iterator<IntervalRecording> merged =
        new AbstractIterator<>() {
          @Override
          protected @Nullable IntervalRecording computeNext() {
            return all.hasNext() ? mergeNext(all) : endOfData();
          }
        };
    return SpilledList.derive(merged, lists);
  }

  /** Only this package writes spilled lists, and it writes them in order. */
  private static Iterator<IntervalRecording> sorted(List<IntervalRecording> list) {
    return list instanceof SpilledList<IntervalRecording>
        ? list.iterator()
        : list.stream().sorted(ORDER).iterator();
  }

  private static IntervalRecording mergeNext(PeekingIterator<IntervalRecording> sorted) {
    List<IntervalRecording> same = new ArrayList<>();
    do {
      same.add(sorted.next());
    } while (sorted.hasNext() && ORDER.compare(sorted.peek(), same.get(0)) == 0);
    return IntervalRecording.merge(same);
  }
}
