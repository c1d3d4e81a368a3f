package org.etcdbench.core.driver;

import org.etcdbench.core.scenario.Outcome;

/** Receives the outcome of a request. Exactly one method is called for each submission. */
public interface Completion {

  /** Called when the request succeeded. */
  void succeeded();

  /** Called on success when only {@code tookNs} of the elapsed time counts as latency. */
  default void succeeded(long tookNs) {
    succeeded();
  }

  /**
   * Called when the request failed.
   *
   * @param outcome never {@link Outcome#OK}
   * @param message the error from the member or client library
   */
  void failed(Outcome outcome, String message);
}
