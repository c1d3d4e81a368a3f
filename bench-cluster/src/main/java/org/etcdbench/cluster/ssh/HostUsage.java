package org.etcdbench.cluster.ssh;

import static org.etcdbench.core.util.Units.MS_PER_S;
import static org.etcdbench.core.util.Units.PERCENT;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.etcdbench.core.result.HostUse;

/**
 * Computes how a host was used from its samples.
 *
 * @param speedsBytesPerSec the link speeds of its interfaces, by name
 * @param peerPorts on which the cluster's members listen for each other
 * @param peers the number of different addresses that the other members have
 * @param idleRoundTripMs see {@link HostUse#idleRoundTripMs}
 */
record HostUsage(
    Map<String, Double> speedsBytesPerSec,
    Set<Integer> peerPorts,
    int peers,
    double idleRoundTripMs) {
  private static final int IDLE = 3;
  private static final int IO_WAIT = 4;
  private static final int STEAL = 7;

  /** More than the few segments that wait for a delayed acknowledgement. */
  private static final long BACKLOG_BYTES = 8 << 10;

  /** One sample cannot tell a burst from a backlog. */
  private static final int MIN_QUEUE_SAMPLES = 2;

  /**
   * Empty if no time passed between the samples.
   *
   * @param samples the first and the last were taken without load
   */
  Optional<HostUse> of(List<HostSample> samples) {
    if (samples.size() < 2) {
      return Optional.empty();
    }
    HostSample first = samples.get(0);
    HostSample last = samples.get(samples.size() - 1);
    double seconds = last.uptimeSec() - first.uptimeSec();
    long[] ticks =
        IntStream.range(0, HostSample.CPU_FIELDS)
            .mapToLong(i -> Math.max(0, last.cpuTicks().get(i) - first.cpuTicks().get(i)))
            .toArray();
    double all = (double) LongStream.of(ticks).sum();
    if (seconds <= 0 || all == 0) {
      return Optional.empty();
    }
    return Optional.of(
        new HostUse(
            PERCENT * (all - ticks[IDLE] - ticks[IO_WAIT] - ticks[STEAL]) / all,
            PERCENT * ticks[STEAL] / all,
            disk(first, last, seconds).orElse(null),
            network(first, last, seconds).orElse(null),
            queues(samples.subList(1, samples.size() - 1)).orElse(null),
            idleRoundTripMs));
  }

  private static Optional<HostUse.Disk> disk(HostSample first, HostSample last, double seconds) {
    return first
        .disk()
        .flatMap(
            before ->
                last.disk()
                    // the kernel's 32-bit counter of milliseconds can wrap
                    .filter(after -> after.busyMsSince(before) >= 0)
                    .map(
                        after ->
                            new HostUse.Disk(
                                Math.min(
                                    PERCENT,
                                    PERCENT * after.busyMsSince(before) / MS_PER_S / seconds),
                                (after.writtenBytes() - before.writtenBytes()) / seconds)));
  }

  /** Bonds, bridges and VLANs count the same bytes twice, so interfaces are not added up. */
  private Optional<HostUse.Network> network(HostSample first, HostSample last, double seconds) {
    List<HostUse.Network> all = new ArrayList<>();
    last.interfaces()
        .forEach(
            (name, after) -> {
              HostSample.Traffic before = first.interfaces().get(name);
              if (before != null && !name.equals("lo")) {
                all.add(
                    new HostUse.Network(
                        Math.max(0, after.sentBytes() - before.sentBytes()) / seconds,
                        Math.max(0, after.receivedBytes() - before.receivedBytes()) / seconds,
                        speedsBytesPerSec.get(name)));
              }
            });
    return all.stream()
        .max(Comparator.comparingDouble(one -> one.sentBytesPerSec() + one.receivedBytesPerSec()));
  }

  private Optional<HostUse.Queues> queues(List<HostSample> underLoad) {
    if (underLoad.size() < MIN_QUEUE_SAMPLES) {
      return Optional.empty();
    }
    double toPeers = 0;
    double toClients = 0;
    double unread = 0;
    int backlogged = 0;
    for (HostSample sample : underLoad) {
      Map<String, Long> byPeer = new HashMap<>();
      for (HostSample.Connection socket : sample.sockets()) {
        if (peerPorts.contains(socket.localPort()) || peerPorts.contains(socket.remotePort())) {
          byPeer.merge(socket.remote(), socket.unacknowledgedBytes(), Long::sum);
          toPeers += socket.unacknowledgedBytes();
          unread += socket.unreadBytes();
        } else {
          toClients += socket.unacknowledgedBytes();
        }
      }
      backlogged +=
          2 * byPeer.values().stream().filter(bytes -> bytes >= BACKLOG_BYTES).count() > peers
              ? 1
              : 0;
    }
    int count = underLoad.size();
    return Optional.of(
        new HostUse.Queues(
            toPeers / count, toClients / count, unread / count, PERCENT * backlogged / count));
  }
}
