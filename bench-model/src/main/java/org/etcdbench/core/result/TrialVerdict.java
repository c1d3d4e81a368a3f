package org.etcdbench.core.result;

import java.util.Collection;

/** Whether a rate meets the targets of a capacity search. */
public enum TrialVerdict {
  /** The rate meets the targets. */
  HOLDS,
  /** The rate misses a target. */
  FAILS,
  /** There is not enough data to decide. */
  UNDECIDED;

  /** Combines verdicts: fails if any fails, and holds only if all hold. */
  public static TrialVerdict all(Collection<TrialVerdict> verdicts) {
    if (verdicts.contains(FAILS)) {
      return FAILS;
    }
    return verdicts.contains(UNDECIDED) ? UNDECIDED : HOLDS;
  }
}
