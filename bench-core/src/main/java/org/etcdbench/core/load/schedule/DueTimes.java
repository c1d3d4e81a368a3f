package org.etcdbench.core.load.schedule;

/** The send times of a whole schedule, by request index. Immutable. */
interface DueTimes {
  /** Returns a cursor over the indexes first, first + stride, … */
  Cursor cursor(long first, long stride);
}
