package org.etcdbench.core.load.coordination;

/**
 * Checks mutual exclusion and ordering for one lock or election. All contenders run in this process
 * and share a clock, so their views can be compared. Thread-safe.
 */
final class LockState {
  private final String name;
  private final BrokenPromises broken;
  private int holders;
  private long lastRevision;
  private long releasedNs = Long.MIN_VALUE;

  LockState(String name, BrokenPromises broken) {
    this.name = name;
    this.broken = broken;
  }

  /**
   * Records that a client acquired the lock.
   *
   * @param requestedNs when the client requested the lock
   * @return nanoseconds since the previous release or the request, whichever was later
   */
  synchronized long acquired(long requestedNs, long nowNs) {
    holders++;
    if (holders > 1) {
      broken.add(holders + " clients held " + name + " at the same time");
    }
    return nowNs - Math.max(requestedNs, releasedNs);
  }

  /** Checks that the holder's key revision, its fencing token, exceeds all earlier ones. */
  synchronized void checkRevision(long revision) {
    if (revision <= lastRevision) {
      broken.add(
          name
              + " was acquired out of order: revision "
              + revision
              + " after revision "
              + lastRevision);
    }
    lastRevision = Math.max(lastRevision, revision);
  }

  /** Records that the holder is about to release the lock. */
  synchronized void released(long nowNs) {
    holders--;
    releasedNs = nowNs;
  }
}
