package org.etcdbench.cluster.ssh;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * A host's counters at one moment: the output of {@code observe}.
 *
 * @param uptimeSec the host's own clock, so that a slow link does not distort rates
 * @param cpuTicks the first eight fields of {@code /proc/stat}
 * @param disk empty if the data is not on a block device
 * @param interfaces by name
 * @param sockets the member's connections that have data in a queue
 */
record HostSample(
    double uptimeSec,
    List<Long> cpuTicks,
    Optional<Disk> disk,
    Map<String, Traffic> interfaces,
    List<Connection> sockets) {
  /** Guest time, which follows, is already part of user time. */
  static final int CPU_FIELDS = 8;

  private static final int HEX = 16;
  private static final int SECTOR_BYTES = 512;

  /**
   * The counters of a block device.
   *
   * @param tickMs from Linux 5.0, counts every whole clock tick in which a request starts or ends
   * @param requestMs the sum of the requests' durations, which counts concurrent ones repeatedly
   */
  record Disk(long writtenBytes, long tickMs, long requestMs) {
    /** Both counters overstate the busy time, so the smaller increase is the closer one. */
    long busyMsSince(Disk before) {
      return Math.min(tickMs - before.tickMs, requestMs - before.requestMs);
    }
  }

  record Traffic(long receivedBytes, long sentBytes) {}

  /**
   * A TCP connection.
   *
   * @param remote the other end's address, as the kernel prints it
   */
  record Connection(
      int localPort, String remote, int remotePort, long unacknowledgedBytes, long unreadBytes) {}

  /** Empty if the lines are incomplete or malformed. */
  static Optional<HostSample> parse(List<String> lines) {
    OptionalDouble uptime = OptionalDouble.empty();
    List<Long> cpu = List.of();
    Optional<Disk> disk = Optional.empty();
    Map<String, Traffic> interfaces = new HashMap<>();
    List<Connection> sockets = new ArrayList<>();
    try {
      for (String line : lines) {
        String[] words = line.split("[ :]+", -1);
        switch (words[0]) {
          case "uptime" -> uptime = OptionalDouble.of(Double.parseDouble(words[1]));
          case "cpu" ->
              cpu = Stream.of(words).skip(1).limit(CPU_FIELDS).map(Long::valueOf).toList();
          case "disk" ->
              disk =
                  Optional.of(
                      new Disk(
                          SECTOR_BYTES * Long.parseLong(words[1]),
                          Long.parseLong(words[2]),
                          Long.parseLong(words[3])));
          case "net" ->
              interfaces.put(
                  words[1], new Traffic(Long.parseLong(words[2]), Long.parseLong(words[3])));
          case "tcp" ->
              sockets.add(
                  new Connection(
                      Integer.parseInt(words[2], HEX),
                      words[3],
                      Integer.parseInt(words[4], HEX),
                      Long.parseLong(words[5], HEX),
                      Long.parseLong(words[6], HEX)));
          default -> {}
        }
      }
    } catch (NumberFormatException | IndexOutOfBoundsException e) {
      return Optional.empty();
    }
    return uptime.isPresent() && cpu.size() == CPU_FIELDS
        ? Optional.of(new HostSample(uptime.getAsDouble(), cpu, disk, interfaces, sockets))
        : Optional.empty();
  }
}
