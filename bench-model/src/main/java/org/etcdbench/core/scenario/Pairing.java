package org.etcdbench.core.scenario;

import java.util.Locale;

/** How the throughput tests of different cluster sizes or variants are arranged in time. */
public enum Pairing {
  /**
   * All sizes are loaded at the same time if CPU quotas keep them apart, so that noise on the
   * machine affects them equally (duet benchmarking: Bulej et al., ICPE 2020).
   */
  SIMULTANEOUS,
  /** One size is loaded after the other. */
  ALTERNATING,
  /**
   * The compared variants, such as two etcd builds, are loaded at the same time, and their CPU time
   * per request is compared. Cluster sizes alternate.
   */
  SIDE_BY_SIDE;

  /** The value in a profile. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
