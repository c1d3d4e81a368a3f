package org.etcdbench.core.driver;

/**
 * Receives a connection's watch events. Calls for one watcher are serialized; calls for different
 * watchers may be concurrent.
 */
public interface WatchListener {

  /**
   * Called for each put event whose value is long enough to hold a mark.
   *
   * @param watcher the zero-based watcher index
   * @param mark the value's leading {@link org.etcdbench.core.workload.WriteMark} bytes;
   *     overwritten by the next event
   */
  void received(int watcher, long revision, byte[] mark);

  /** Called when the given number of watchers stopped unexpectedly. */
  void ended(int watchers, String why);
}
