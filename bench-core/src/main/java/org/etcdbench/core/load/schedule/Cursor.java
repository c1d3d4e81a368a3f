package org.etcdbench.core.load.schedule;

/** An allocation-free iterator over a {@link Schedule}. Not thread-safe. */
public interface Cursor {

  /** Returns whether any request remains. */
  boolean hasNext();

  /**
   * When the next request is due, in nanoseconds from the beginning of the load. Times never
   * decrease, and saturate at {@link Long#MAX_VALUE}.
   *
   * @throws java.util.NoSuchElementException if there is none
   */
  long peekNs();

  /**
   * Moves past the next request.
   *
   * @throws java.util.NoSuchElementException if no request remains
   */
  void advance();
}
