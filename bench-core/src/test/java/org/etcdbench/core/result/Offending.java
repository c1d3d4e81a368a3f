package org.etcdbench.core.result;

import io.grpc.Status;
import org.etcdbench.core.time.Time;

/** Deliberately violates architecture rules, to test that violations are detected. */
public final class Offending {
  private Offending() {}

  static String describe() {
    return Status.OK + " at " + Time.SYSTEM.now();
  }
}
