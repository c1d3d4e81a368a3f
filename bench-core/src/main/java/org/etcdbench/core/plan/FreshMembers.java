package org.etcdbench.core.plan;

/** How often managed members are replaced with fresh ones. */
public enum FreshMembers {
  /** Every run gets a new cluster, so tests cannot affect each other. */
  TEST,
  /**
   * All tests of a repetition that have the same number of members run on one cluster, one after
   * the other: starting members takes longer than a short test does.
   */
  REPETITION
}
