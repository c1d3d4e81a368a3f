package org.etcdbench.core.load.schedule;

import java.util.OptionalLong;
import java.util.function.Predicate;

/** Reads any request of a schedule by its index, through the cursor that a load uses. */
public record IndexedSchedule(Schedule schedule) {
  Cursor cursor() {
    return schedule.cursor();
  }

  IndexedSchedule share(int i, int n) {
    return new IndexedSchedule(schedule.share(i, n));
  }

  long intendedNs(long index) {
    return schedule.cursorFrom(index).peekNs();
  }

  /** The number of requests; empty for an unbounded load. */
  OptionalLong size() {
    long size = countWhile(Cursor::hasNext);
    return size == Schedule.MAX_REQUESTS ? OptionalLong.empty() : OptionalLong.of(size);
  }

  /** The number of requests that are due before this instant. */
  public long dueBefore(long ns) {
    return countWhile(cursor -> cursor.hasNext() && cursor.peekNs() < ns);
  }

  private long countWhile(Predicate<Cursor> holds) {
    long low = 0;
    long high = Schedule.MAX_REQUESTS;
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (holds.test(schedule.cursorFrom(middle))) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
