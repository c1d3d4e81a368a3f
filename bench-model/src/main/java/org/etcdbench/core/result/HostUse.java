package org.etcdbench.core.result;

import static org.etcdbench.core.util.Units.MS_PER_S;

import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * Resource usage of a member's whole host during the measured part of a run.
 *
 * @param cpuBusyPct utilization in percent of all CPUs, without steal time
 * @param cpuStolenPct steal time in percent of all CPUs
 * @param disk the block device with the member's data; null if there is none, as with NFS
 * @param network the busiest network interface; null if there is only loopback
 * @param queues the member's TCP queues; null if the run was too short to sample them
 * @param idleRoundTripMs the longest preflight round trip to another host or the generator
 */
public record HostUse(
    double cpuBusyPct,
    double cpuStolenPct,
    @Nullable Disk disk,
    @Nullable Network network,
    @Nullable Queues queues,
    double idleRoundTripMs) {

  /**
   * Use of a block device.
   *
   * @param busyPct share of the time with a request in flight
   */
  public record Disk(double busyPct, double writtenBytesPerSec) {}

  /**
   * Use of a network interface.
   *
   * @param speedBytesPerSec the link speed that its driver reports; null if it reports none
   */
  public record Network(
      double sentBytesPerSec, double receivedBytesPerSec, @Nullable Double speedBytesPerSec) {}

  /**
   * Mean TCP queue sizes, sampled once a second.
   *
   * @param toPeersBytes written to other members and not yet acknowledged by their kernels
   * @param toClientsBytes the same for clients
   * @param unreadBytes received from other members and not yet read by this one
   * @param backlogPct share of samples in which data waited for most of the other members
   */
  public record Queues(
      double toPeersBytes, double toClientsBytes, double unreadBytes, double backlogPct) {}

  /** How long outgoing data waited for its acknowledgement, by Little's law; empty if unknown. */
  public OptionalDouble sendQueueMs() {
    return queues == null || network == null || network.sentBytesPerSec() == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(
            MS_PER_S
                * (queues.toPeersBytes() + queues.toClientsBytes())
                / network.sentBytesPerSec());
  }
}
