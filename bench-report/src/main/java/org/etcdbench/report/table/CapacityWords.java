package org.etcdbench.report.table;

import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.TrialReason;

/** Describes the trials of a capacity search, for tables and progress messages. */
public final class CapacityWords {
  private CapacityWords() {}

  /** A trial's verdict. */
  public static String verdict(CapacityTrial trial) {
    if (trial.overloaded()) {
      return "failed (overloaded)";
    }
    return switch (trial.verdict()) {
      case HOLDS -> "passed";
      case FAILS -> "failed";
      case UNDECIDED -> "undecided";
    };
  }

  /** Why a rate was tried. */
  public static String reason(TrialReason reason) {
    return switch (reason) {
      case FIRST -> "as the starting rate";
      case HIGHER -> "because the last rate did not fail";
      case ASKED -> "as requested";
      case LOWER -> "because no rate has passed yet";
      case BETWEEN -> "to narrow the range";
      case LONGER -> "for longer, to reach a verdict";
      case FAILED_ONCE -> "again, because it failed once";
      case CONFIRM -> "to confirm the result";
    };
  }
}
