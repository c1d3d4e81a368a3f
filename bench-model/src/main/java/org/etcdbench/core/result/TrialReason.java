package org.etcdbench.core.result;

/** Why a capacity search tried a rate. */
public enum TrialReason {
  /** The starting rate, low enough for any healthy cluster. */
  FIRST,
  /** All lower rates passed or were undecided. */
  HIGHER,
  /** The user requested this rate. */
  ASKED,
  /** No rate has passed yet. */
  LOWER,
  /** The rate lies between a passing and a failing rate. */
  BETWEEN,
  /** Earlier trials at this rate were inconclusive. */
  LONGER,
  /** The rate failed once, possibly by chance. */
  FAILED_ONCE,
  /** A longer trial to confirm the final rate. */
  CONFIRM
}
