package org.etcdbench.report.gate;

/** Where a result stands in a folder of results, in which a loss fails until it is accepted. */
public sealed interface LossStatus {
  /** No metric is worse, or the baseline is fixed. */
  LossStatus NONE = new None();

  /** See {@link #NONE}. */
  record None() implements LossStatus {}

  /**
   * A metric is worse.
   *
   * @param since the ID of the first result that failed for it, which may be the judged one
   */
  record Open(String since) implements LossStatus {}

  /** The user has accepted the judged result, so that none of its metrics fails. */
  record Accepted() implements LossStatus {}
}
