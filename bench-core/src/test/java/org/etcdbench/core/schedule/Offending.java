package org.etcdbench.core.schedule;

import org.etcdbench.core.time.Time;

/** Deliberately reads the clock, to test that the schedule purity rule detects it. */
public final class Offending {
  private Offending() {}

  static long due() {
    return Time.SYSTEM.nanoTime();
  }
}
