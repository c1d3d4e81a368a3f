package org.etcdbench.core.load.schedule;

/** The send times of a whole schedule, by request index. Immutable. */
interface DueTimes {

  /** Nanoseconds from the beginning of the load, for an index below {@link #size}. */
  long ns(long index);

  /** The number of requests; {@link Schedule#MAX_REQUESTS} if {@link #endless}. */
  long size();

  /** Returns whether the schedule is unbounded. */
  boolean endless();

  /** The number of indexes with {@code ns(index) < ns}. */
  long dueBefore(long ns);

  /** Returns a cursor over the indexes first, first + stride, … */
  Cursor cursor(long first, long stride);
}
