package org.etcdbench.cluster;

/**
 * Records whether unacknowledged writes may still be applied. A timed-out write can wait in a
 * stalled member's socket buffer until the member resumes. Thread-safe.
 */
public final class LateWrites {
  private volatile boolean expected;

  /** Records that a write ended without a response. */
  public void expect() {
    expected = true;
  }

  /** Whether any write ended without a response. */
  public boolean expected() {
    return expected;
  }
}
