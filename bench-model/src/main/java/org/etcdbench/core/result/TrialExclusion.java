package org.etcdbench.core.result;

/** Why a trial of a capacity search is not used as evidence. */
public enum TrialExclusion {
  /** An election delayed the requests. */
  LEADER_CHANGED,
  /** The generator's own delay may have caused the miss. */
  GENERATOR
}
