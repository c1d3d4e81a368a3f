package org.etcdbench.core.time;

import org.etcdbench.core.scenario.Operation;

/** Deliberately violates an architecture rule, to test that violations are detected. */
public final class Offending {
  private Offending() {}

  static String load() {
    return Operation.PUT.label();
  }
}
