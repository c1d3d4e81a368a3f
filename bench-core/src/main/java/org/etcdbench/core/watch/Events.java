package org.etcdbench.core.watch;

/**
 * Told of each write when the first, the median and the last watcher have it; by several threads.
 */
public interface Events {
  /** Nobody is told. */
  Events NONE = (row, dueNs, sentNs, receivedNs) -> {};

  /**
   * An event has arrived. Times are readings of the clock.
   *
   * @param row the watcher's place in {@link org.etcdbench.core.scenario.Watcher#among}
   * @param dueNs when its write was due
   * @param sentNs when that was sent
   */
  void arrived(int row, long dueNs, long sentNs, long receivedNs);
}
