package org.etcdbench.core.driver;

/** The key range and start revision of a watch. Callers must not modify its arrays. */
public final class WatchedKeys {
  private final byte[] from;
  private final byte[] end;
  private final long revision;
  private final boolean prevKv;

  /**
   * Creates a range in byte order.
   *
   * @param from the first key
   * @param end the exclusive end; a single zero byte for no upper bound
   * @param revision the start revision; 0 for the next write
   */
  public WatchedKeys(byte[] from, byte[] end, long revision) {
    this(from, end, revision, false);
  }

  private WatchedKeys(byte[] from, byte[] end, long revision, boolean prevKv) {
    this.prevKv = prevKv;
    this.from = from.clone();
    this.end = end.clone();
    this.revision = revision;
  }

  /** Returns a copy with a different start revision. */
  public WatchedKeys since(long other) {
    return new WatchedKeys(from, end, other, prevKv);
  }

  /** Returns a copy that sets whether events include the previous value. */
  public WatchedKeys withPrevKv(boolean wanted) {
    return new WatchedKeys(from, end, revision, wanted);
  }

  boolean prevKv() {
    return prevKv;
  }

  byte[] from() {
    return from;
  }

  byte[] end() {
    return end;
  }

  long revision() {
    return revision;
  }
}
