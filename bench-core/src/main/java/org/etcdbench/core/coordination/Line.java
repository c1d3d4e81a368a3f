package org.etcdbench.core.coordination;

/**
 * One lock or election, as its holders see it. All of them are clients of ours and share a clock,
 * so what they believe at the same moment can be compared. Safe for use by several threads.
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
   * Somebody has learned that he holds it.
   *
   * @param askedNs when he got in line
   * @return how long that took: from when the one before him let go, or from when he asked if
   *     nobody held it then
   */
  synchronized long taken(long askedNs, long nowNs) {
    holders++;
    if (holders > 1) {
      broken.add(holders + " clients held " + name + " at the same time");
    }
    return nowNs - Math.max(askedNs, leftNs);
  }

  /**
   * Whoever holds it has learned the revision of his key, by which resources tell him from those
   * before him.
   */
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

  /** Whoever holds it is about to let go. */
  synchronized void left(long nowNs) {
    holders--;
    leftNs = nowNs;
  }
}
