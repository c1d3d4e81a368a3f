package org.etcdbench.core.driver.calls;

/**
 * A watch stream whose watchers each watch one key, and are created one after the other. Its
 * methods are called on the connection's loop.
 */
public interface KeyStream {
  /** A connection that can carry such streams beside its requests. */
  interface Carrier {
    /** Opens the stream, which lasts as long as the connection. Thread-safe. */
    void open(KeyStream stream);
  }

  /** The number of watchers, at least 1. */
  int watchers();

  /** The length of every key. */
  int keyBytes();

  /** Whether events include the previous value. */
  boolean prevKv();

  /** Returns the key of the watcher that is about to be requested. */
  byte[] requesting(int watcher);

  /** Called when the member has confirmed the watcher that was requested last. */
  void confirmed();

  /**
   * Called for each put event whose value is long enough to hold a mark.
   *
   * @param mark the value's leading bytes; overwritten by the next event
   */
  void received(int watcher, long revision, byte[] mark);

  /** Called when the stream has ended, and all its watchers with it. */
  void ended(String why);
}
