package org.etcdbench.core.observe;

import static org.etcdbench.core.util.Units.PERCENT;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.util.Units;

/**
 * Measures machine-wide CPU use from {@code /proc/stat}. The file covers the whole host even in a
 * container, so the probe refuses to start if this process is limited to some of the CPUs: the
 * figures would understate the load on them.
 */
public final class MachineProbe {
  private static final Path STAT = Path.of("/proc/stat");
  private static final int IDLE = 3;
  private static final int IO_WAIT = 4;
  private static final int STEAL = 7;

  /** Omits the trailing guest columns, which are already included in user time. */
  private static final int COUNTED = 8;

  private static final Pattern CPU = Pattern.compile("cpu[0-9]+ .*");
  private static final Pattern HYPERVISOR = Pattern.compile("flags\\s*:.* hypervisor( .*)?");

  private final Path stat;
  private final int cpus;
  private final long[] before;

  private MachineProbe(Path stat, double usable) throws IOException {
    this.stat = stat;
    this.before = read();
    this.cpus = cpus();
    if (cpus != usable) {
      throw new IOException(
          "CPU usage is unknown because the machine has "
              + cpus
              + " CPUs but this process is limited to "
              + Units.threeDigits(usable));
    }
  }

  /**
   * Starts measuring.
   *
   * @throws IOException if the statistics are unavailable or this process cannot use all CPUs
   */
  public static MachineProbe start() throws IOException {
    return start(STAT, HostProbe.cpuLimit().orElse(HostProbe.cpus()));
  }

  /** Starts measuring from the given file, for a process limited to {@code usable} CPUs. */
  static MachineProbe start(Path stat, double usable) throws IOException {
    return new MachineProbe(stat, usable);
  }

  /** The CPU use since the start; zero if no time has passed. */
  public MachineUse since() throws IOException {
    long[] after = read();
    double all = 0;
    for (int i = 0; i < COUNTED; i++) {
      all += Math.max(0, after[i] - before[i]);
    }
    double stolen = Math.max(0, after[STEAL] - before[STEAL]);
    double idle = Math.max(0, after[IDLE] - before[IDLE] + after[IO_WAIT] - before[IO_WAIT]);
    double busy = Math.max(0, all - idle - stolen);
    return all == 0
        ? new MachineUse(cpus, 0, 0, null)
        : new MachineUse(cpus, PERCENT * busy / all, PERCENT * stolen / all, null);
  }

  /**
   * Whether this is a virtual machine that has counted no steal time since it booted. Some
   * hypervisors never supply the figure, so its steal time is unknown rather than zero. Only x86
   * processors show the flag that identifies a virtual machine.
   */
  public boolean stealUnreported() throws IOException {
    if (read()[STEAL] > 0) {
      return false;
    }
    try (Stream<String> lines =
        Files.lines(stat.resolveSibling("cpuinfo"), StandardCharsets.ISO_8859_1)) {
      return lines.anyMatch(line -> HYPERVISOR.matcher(line).matches());
    }
  }

  private int cpus() throws IOException {
    try (Stream<String> lines = Files.lines(stat, StandardCharsets.US_ASCII)) {
      return Math.toIntExact(lines.filter(line -> CPU.matcher(line).matches()).count());
    }
  }

  private long[] read() throws IOException {
    try (Stream<String> lines = Files.lines(stat, StandardCharsets.US_ASCII)) {
      String cpu =
          lines
              .filter(line -> line.startsWith("cpu "))
              .findFirst()
              .orElseThrow(() -> new IOException("no 'cpu' line in " + stat));
      long[] ticks =
          Stream.of(cpu.substring("cpu".length()).strip().split(" +"))
              .mapToLong(Long::parseLong)
              .toArray();
      if (ticks.length < COUNTED) {
        throw new IOException("the 'cpu' line in " + stat + " is too short: " + cpu);
      }
      return ticks;
    }
  }
}
