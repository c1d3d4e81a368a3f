package org.etcdbench.core.record;

import org.etcdbench.core.scenario.Outcome;

/**
 * Told of each request that an iteration counts, on the path of requests and by several threads.
 */
public interface RequestListener {
  /** Nobody is told. */
  RequestListener NONE = (kind, outcome, responseNs) -> {};

  /**
   * A request has ended.
   *
   * @param kind its place among {@link org.etcdbench.core.scenario.Scenario#kinds}
   */
  void recorded(int kind, Outcome outcome, long responseNs);

  /** Tells this one, and then another. */
  default RequestListener and(RequestListener other) {
    if (this == NONE || other == NONE) {
      return this == NONE ? other : this;
    }
    return (kind, outcome, responseNs) -> {
      recorded(kind, outcome, responseNs);
      other.recorded(kind, outcome, responseNs);
    };
  }
}
