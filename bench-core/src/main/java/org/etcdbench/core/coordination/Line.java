package org.etcdbench.core.coordination;

/**
 * Checks mutual exclusion and ordering for one lock or election. All contenders run in this process
 * and share a clock, so their views can be compared. Thread-safe.
 */
final class Line {
  private final String name;
  private final BrokenPromises broken;
  private int holders;
  private long lastRevision;
  private long leftNs = Long.MIN_VALUE;

  Line(String name, BrokenPromises broken) {
    this.name = name;
    this.broken = broken;
  }

  /**
   * Records that a client acquired the lock.
   *
   * @param askedNs when the client requested the lock
   * @return nanoseconds since the previous release or the request, whichever was later
   */
  synchronized long taken(long askedNs, long nowNs) {
    holders++;
    if (holders > 1) {
      broken.add(holders + " clients held " + name + " at the same time");
    }
    return nowNs - Math.max(askedNs, leftNs);
  }

  /** Checks that the holder's key revision, its fencing token, exceeds all earlier ones. */
  synchronized void numbered(long revision) {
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
  synchronized void left(long nowNs) {
    holders--;
    leftNs = nowNs;
  }
}
