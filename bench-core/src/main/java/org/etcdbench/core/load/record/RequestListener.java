package org.etcdbench.core.load.record;

import org.etcdbench.core.scenario.Outcome;

/** Receives each measured request. Called on the hot path, from multiple threads. */
public interface RequestListener {
  /** A listener that does nothing. */
  RequestListener NONE = (kind, outcome, responseNs) -> {};

  /**
   * Called when a request completes.
   *
   * @param kind an index into {@link org.etcdbench.core.scenario.Scenario#kinds}
   */
  void recorded(int kind, Outcome outcome, long responseNs);

  /** Returns a listener that calls this listener and then {@code other}. */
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
