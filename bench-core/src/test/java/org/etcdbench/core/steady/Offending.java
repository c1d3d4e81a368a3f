package org.etcdbench.core.steady;

import org.etcdbench.core.time.Time;

/** Deliberately reads the clock, to test that the steady-state purity rule detects it. */
public final class Offending {
  private Offending() {}

  static long now() {
    return Time.SYSTEM.nanoTime();
  }
}
