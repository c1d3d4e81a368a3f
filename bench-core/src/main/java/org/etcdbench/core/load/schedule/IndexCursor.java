package org.etcdbench.core.load.schedule;

import java.util.NoSuchElementException;

/** A cursor that steps through indexes by a stride and caches the next send time. */
abstract class IndexCursor implements Cursor {
  private final long size;
  private final long stride;
  private long index;
  private long nextNs;

  /** Callers must invoke {@link #start} once the subclass is initialized. */
  IndexCursor(long size, long first, long stride) {
    this.size = size;
    this.stride = stride;
    this.index = first;
  }

  /** Returns the send time of an index. Called with valid indexes in ascending order. */
  abstract long ns(long index);

  /** Looks up the first request. */
  final IndexCursor start() {
    lookUp();
    return this;
  }

  private void lookUp() {
    if (index < size) {
      nextNs = ns(index);
    }
  }

  @Override
  public final boolean hasNext() {
    return index < size;
  }

  @Override
  public final long peekNs() {
    requireNext();
    return nextNs;
  }

  @Override
  public final void advance() {
    requireNext();
    index = size - index <= stride ? size : index + stride;
    lookUp();
  }

  private void requireNext() {
    if (index >= size) {
      throw new NoSuchElementException("the schedule has no more requests");
    }
  }
}
