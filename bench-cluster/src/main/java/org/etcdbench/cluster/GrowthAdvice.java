package org.etcdbench.cluster;

/** Says how to reduce a run whose writes do not fit into an existing cluster. */
public interface GrowthAdvice {
  /** For a run in which no single option sets the number of writes. */
  GrowthAdvice GENERAL = roomBytes -> "write less";

  /**
   * Returns an imperative phrase.
   *
   * @param roomBytes how much every database may grow before a load is stopped
   */
  String within(long roomBytes);
}
