package org.etcdbench.core.observe;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.cluster.cpu.CpuList;
import org.etcdbench.cluster.cpu.CpuQuota;
import org.etcdbench.cluster.cpu.CpuQuotas;
import org.etcdbench.core.result.CpuTopology;
import org.etcdbench.core.util.GeneratorCpus;

/** Describes the generator's machine and Java runtime. */
public final class HostProbe {
  private static final Path CPU_INFO = Path.of("/proc/cpuinfo");

  private HostProbe() {}

  /** The CPU model name; empty if unknown. */
  public static String cpuModel() {
    try {
      return CpuModel.of(Files.readAllLines(CPU_INFO, StandardCharsets.UTF_8));
    } catch (IOException e) {
      return "";
    }
  }

  /** Logical CPUs that this process may use, including those that it has given to members. */
  public static int cpus() {
    return GeneratorCpus.ofMachine();
  }

  /** The cores and threads that this process may use; empty if the system does not report them. */
  public static Optional<CpuTopology> cpuTopology() {
    return CpuList.topologyHere();
  }

  /**
   * The exact cgroup CPU limit, if it is below {@link #cpus}. Java rounds a limit of 1.5 up to 2.
   */
  public static OptionalDouble cpuLimit() {
    return cpuLimit(CpuQuotas.here(), cpus());
  }

  static OptionalDouble cpuLimit(CpuQuotas machine, int cpus) {
    return machine.ofSelf().stream().mapToDouble(CpuQuota::cpus).filter(l -> l < cpus).findFirst();
  }

  /** Physical memory in bytes; 0 if unknown. */
  public static long memoryBytes() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean os
        ? os.getTotalMemorySize()
        : 0;
  }

  /** Name and version of the Java runtime. */
  public static String jvm() {
    return System.getProperty("java.vm.name") + " " + System.getProperty("java.vm.version");
  }

  /** The JVM arguments, with launcher options removed and secrets masked. */
  public static List<String> jvmArgs() {
    return JvmArguments.shown(ManagementFactory.getRuntimeMXBean().getInputArguments());
  }

  public static Os os() {
    return new Os(
        System.getProperty("os.name"),
        System.getProperty("os.version"),
        System.getProperty("os.arch"));
  }

  /**
   * An operating system, as reported by Java.
   *
   * @param version the kernel version
   */
  public record Os(String name, String version, String arch) {}
}
