package org.etcdbench.core.driver;

/** Which writes watchers want to be told. Its arrays are not to be changed. */
public final class WatchedKeys {
  private final byte[] from;
  private final byte[] end;
  private final long revision;
  private final boolean prevKv;

  /**
   * Keys in the order of their bytes.
   *
   * @param from the first key
   * @param end the first key behind them; a byte of 0 for no end
   * @param revision of the first write that is told; 0 for the next one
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

  /** The same keys, from another write on. */
  public WatchedKeys since(long other) {
    return new WatchedKeys(from, end, other, prevKv);
  }

  /** The same, where events carry the value before, too, or do not. */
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
