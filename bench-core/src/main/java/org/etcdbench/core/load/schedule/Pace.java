package org.etcdbench.core.load.schedule;

/** Λ⁻¹: maps a cumulative request count to nanoseconds. Immutable and monotonic. */
interface Pace {

  /** Returns the time at which the request count is reached; it must be below {@link #total}. */
  long ns(double requests);

  /** Returns the expected number of requests; infinite for an unbounded load. */
  double total();
}
