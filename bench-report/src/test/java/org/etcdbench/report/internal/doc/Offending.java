package org.etcdbench.report.internal.doc;

import org.etcdbench.report.format.terminal.Wrap;

/** Deliberately violates an architecture rule, to test that violations are detected. */
public final class Offending {
  private Offending() {}

  static String shortened(String text) {
    return Wrap.shorten(text, 10);
  }
}
