package org.etcdbench.core.driver;

import org.etcdbench.core.time.Time;

/** Deliberately violates an architecture rule, to test that the violation is detected. */
public final class Offending {
  private Offending() {}

  static long measure() {
    return Time.SYSTEM.nanoTime() - System.nanoTime();
  }
}
