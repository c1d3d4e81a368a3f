package org.etcdbench.core.scenario;

import java.util.Objects;

/**
 * The resources of each managed member, independent of cluster size.
 *
 * @param cpus each member's share of this machine's CPUs
 * @param peerDelay the simulated network delay between members
 * @param pairing whether clusters of different sizes may run at the same time
 * @param whatIf deliberate differences between members
 */
public record MemberMachine(CpuShare cpus, PeerDelay peerDelay, Pairing pairing, WhatIf whatIf) {
  /** All members share this machine without CPU limits or delays. */
  public static final MemberMachine SHARED =
      new MemberMachine(CpuShare.Rule.SHARED, PeerDelay.NONE, Pairing.SIMULTANEOUS, WhatIf.NONE);

  public MemberMachine {
    Objects.requireNonNull(cpus, "cpus is null");
    Objects.requireNonNull(peerDelay, "peerDelay is null");
    Objects.requireNonNull(pairing, "pairing is null");
    Objects.requireNonNull(whatIf, "whatIf is null");
  }
}
