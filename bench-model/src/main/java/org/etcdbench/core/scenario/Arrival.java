package org.etcdbench.core.scenario;

import java.util.Locale;

/** The distribution of request arrival times in an {@link OpenLoad}. */
public enum Arrival {
  /** Evenly spaced arrivals: one per millisecond at 1000/s. */
  CONSTANT,
  /** A Poisson process, which models many independent users. */
  POISSON;

  /** The name used in profiles and files. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
