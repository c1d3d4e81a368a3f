package org.etcdbench.core.cluster.internal;

/** Says how to reduce a run whose writes do not fit into an existing cluster. */
public interface GrowthAdvice {
  /** For a run in which no single option sets the number of writes. */
  GrowthAdvice GENERAL = (untilStopBytes, untilRefusalBytes) -> "write less";

  /**
   * Returns an imperative phrase.
   *
   * @param untilStopBytes how much every database may grow before a load is stopped
   * @param untilRefusalBytes how much every database may grow before the next run is refused
   */
  String within(long untilStopBytes, long untilRefusalBytes);
}
