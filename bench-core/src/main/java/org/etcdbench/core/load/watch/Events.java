package org.etcdbench.core.load.watch;

/** Notified when a watcher that has a row receives a write. Called from multiple threads. */
public interface Events {
  /** A listener that does nothing. */
  Events NONE = (row, dueNs, sentNs, receivedNs) -> {};

  /**
   * Called when an event arrives. Times are clock readings.
   *
   * @param row an index into {@link org.etcdbench.core.scenario.Watching#rows}
   * @param dueNs when the write was due
   * @param sentNs when the write was sent
   */
  void arrived(int row, long dueNs, long sentNs, long receivedNs);
}
