package org.etcdbench.report.capacity;

import java.util.Optional;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.TrialExclusion;
import org.etcdbench.core.result.TrialReason;

/** Describes the trials of a capacity search, for tables and progress messages. */
public final class CapacityWords {
  private CapacityWords() {}

  public static String verdict(CapacityTrial trial) {
    Optional<TrialExclusion> excluded = trial.exclusion();
    if (excluded.isPresent()) {
      return switch (excluded.get()) {
        case GENERATOR -> "ignored (generator)";
        case LEADER_CHANGED -> "ignored (election)";
      };
    }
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
      case HIGHER -> "because all lower rates passed";
      case ASKED -> "as requested";
      case LOWER -> "because no rate has passed yet";
      case BETWEEN -> "to refine the estimate";
      case LONGER -> "for longer, to reach a verdict";
      case FAILED_ONCE -> "again, because it failed once";
      case CONFIRM -> "to confirm the result";
    };
  }
}
