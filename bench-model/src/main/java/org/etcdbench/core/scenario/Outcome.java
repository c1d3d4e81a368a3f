package org.etcdbench.core.scenario;

import java.util.Locale;

/** How a request ended. Every outcome except {@link #OK} counts as an error. */
public enum Outcome {
  /** The request succeeded. */
  OK,
  /** The deadline passed without a response; a write may or may not have been applied. */
  TIMEOUT,
  /** The member was unreachable or reported that the cluster is unavailable. */
  UNAVAILABLE,
  /** The member refused the request: bad argument, no permission, no space or overload. */
  REJECTED,
  /** A range found no key where the workload had put one. */
  MISSING_KEY,
  /** Any other failure. */
  FAILED;

  /** Returns whether a write with this outcome may take effect despite the error. */
  public boolean mayBeApplied() {
    return this == TIMEOUT || this == UNAVAILABLE || this == FAILED;
  }

  /** The name used in tables and files. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
