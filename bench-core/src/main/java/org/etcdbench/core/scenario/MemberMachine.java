package org.etcdbench.core.scenario;

import java.util.Objects;

/**
 * The machine that each managed member has, whatever the size of its cluster.
 *
 * @param cpus its share of this machine's CPUs
 * @param peerDelay its way to other members
 * @param pairing whether clusters of different sizes may use the machine at the same time
 * @param whatIf how members differ from each other
 */
public record MemberMachine(CpuShare cpus, PeerDelay peerDelay, Pairing pairing, WhatIf whatIf) {
  /** This machine, as it is, for all members together. */
  public static final MemberMachine SHARED =
      new MemberMachine(CpuShare.Rule.SHARED, PeerDelay.NONE, Pairing.SIMULTANEOUS, WhatIf.NONE);

  /** Refuses null. */
  public MemberMachine {
    Objects.requireNonNull(cpus, "cpus is null");
    Objects.requireNonNull(peerDelay, "peerDelay is null");
    Objects.requireNonNull(pairing, "pairing is null");
    Objects.requireNonNull(whatIf, "whatIf is null");
  }

  /** With equal members. */
  public MemberMachine(CpuShare cpus, PeerDelay peerDelay, Pairing pairing) {
    this(cpus, peerDelay, pairing, WhatIf.NONE);
  }

  /** With the default pairing. */
  public MemberMachine(CpuShare cpus, PeerDelay peerDelay) {
    this(cpus, peerDelay, Pairing.SIMULTANEOUS);
  }
}
