package org.etcdbench.core.load.schedule;

/** Evenly spaced arrivals. Each time is cheap to compute, so nothing is cached. */
abstract class EvenTimes implements DueTimes {

  /** Nanoseconds from the beginning of the load, for an index below {@link #size}. */
  abstract long ns(long index);

  /** The number of requests; {@link Schedule#MAX_REQUESTS} for an unbounded load. */
  abstract long size();

  @Override
  public final Cursor cursor(long first, long stride) {
    return new IndexCursor(size(), first, stride) {
      @Override
      long ns(long index) {
        return EvenTimes.this.ns(index);
      }
    }.start();
  }
}
