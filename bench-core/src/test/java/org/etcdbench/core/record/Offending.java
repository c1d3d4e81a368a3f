package org.etcdbench.core.record;

import org.etcdbench.core.driver.Drivers;

/** Deliberately violates architecture rules, to test that the violations are detected. */
public final class Offending {
  private Offending() {}

  static void print() {
    System.out.println(Drivers.class);
  }
}
