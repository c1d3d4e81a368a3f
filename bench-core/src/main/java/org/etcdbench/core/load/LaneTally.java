package org.etcdbench.core.load;

import java.lang.invoke.VarHandle;

/** A lane's counters by window and request kind. Written by one thread at a time. */
final class LaneTally {
  private static final VarHandle IN_FLIGHT = Handles.field(LaneTally.class, "inFlight", int.class);

  private final long[] sentInTime;
  private final long[] waited;
  private final long[] endedLate;
  private final long[] okLate;
  private final int kinds;
  private int inFlight;

  LaneTally(int windows, int kinds) {
    this.kinds = kinds;
    this.sentInTime = new long[windows * kinds];
    this.waited = new long[windows * kinds];
    this.endedLate = new long[windows * kinds];
    this.okLate = new long[windows * kinds];
  }

  void sent(int window, int kind, boolean hasWaited, boolean inTime) {
    IN_FLIGHT.setRelease(this, inFlight + 1);
    waited[window * kinds + kind] += hasWaited ? 1 : 0;
    sentInTime[window * kinds + kind] += inTime ? 1 : 0;
  }

  void ended(int window, int kind, boolean late, boolean ok) {
    endedLate[window * kinds + kind] += late ? 1 : 0;
    okLate[window * kinds + kind] += late && ok ? 1 : 0;
    // Written last, so that a reader that sees 0 also sees the counters above.
    IN_FLIGHT.setRelease(this, inFlight - 1);
  }

  /** The number of requests in flight. Thread-safe. */
  int inFlight() {
    return (int) IN_FLIGHT.getAcquire(this);
  }

  /** Counts the window's requests that were sent before it ended. */
  long sentInTime(int window, int kind) {
    return sentInTime[window * kinds + kind];
  }

  /** Counts the window's requests that had to wait for a free slot. */
  long waited(int window, int kind) {
    return waited[window * kinds + kind];
  }

  /** Counts the window's requests that completed after it ended. */
  long endedLate(int window, int kind) {
    return endedLate[window * kinds + kind];
  }

  /** Counts the window's requests that succeeded after it ended. */
  long okLate(int window, int kind) {
    return okLate[window * kinds + kind];
  }
}
