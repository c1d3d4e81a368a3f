package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.etcdbench.core.result.CpuTopology;

/** The CPUs that processes may run on, and which of them are threads of one core. */
public final class CpuList {
  /** The CPUs of this machine. */
  static final CpuList HERE = new CpuList(Path.of("/"));

  private static final String ALLOWED = "Cpus_allowed_list:";

  /** Read when this class loads, which is before {@link DedicatedCpus} can narrow the affinity. */
  private static final Optional<CpuTopology> AT_START = HERE.topology();

  private final Path root;

  /** Reads {@code /proc} and {@code /sys} under the given root. */
  CpuList(Path root) {
    this.root = root;
  }

  /** Returns the CPUs available to this process before any pinning; empty if unknown. */
  public static Optional<CpuTopology> topologyHere() {
    return AT_START;
  }

  /** The threads that this process may run on now, and the cores that they belong to. */
  Optional<CpuTopology> topology() {
    try {
      return Optional.of(new CpuTopology(reachableCores().size(), allowed("self").size()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** CPUs that a process may run on; {@code self} is this one. */
  List<Integer> allowed(String process) throws IOException {
    Path status = root.resolve("proc/" + process + "/status");
    for (String line : Files.readAllLines(status, StandardCharsets.UTF_8)) {
      if (line.startsWith(ALLOWED)) {
        return parse(line.substring(ALLOWED.length()).strip());
      }
    }
    throw new IOException("no line " + ALLOWED + " in " + status);
  }

  /** The threads of each core on which this process may run, even if not on all of them. */
  List<List<Integer>> reachableCores() throws IOException {
    Set<List<Integer>> cores = new LinkedHashSet<>();
    for (int cpu : allowed("self")) {
      cores.add(threadsOfCore(cpu));
    }
    return List.copyOf(cores);
  }

  /**
   * Returns the hardware threads of each core that is fully available to this process.
   *
   * @throws IOException if the cores differ in type, because members need equal ones
   */
  List<List<Integer>> cores() throws IOException {
    List<Integer> allowed = allowed("self");
    Map<List<Integer>, String> capacities = new LinkedHashMap<>();
    for (int cpu : allowed) {
      List<Integer> threads = threadsOfCore(cpu);
      if (allowed.containsAll(threads)) {
        capacities.put(threads, capacity(cpu));
      }
    }
    if (capacities.values().stream().distinct().count() > 1
        || capacities.keySet().stream().map(List::size).distinct().count() > 1
        || Files.exists(root.resolve("sys/devices/cpu_atom"))) {
      throw new IOException("this machine has more than one type of CPU");
    }
    return List.copyOf(capacities.keySet());
  }

  List<Integer> threadsOfCore(int cpu) throws IOException {
    Path siblings = ofCpu(cpu).resolve("topology/thread_siblings_list");
    return Files.exists(siblings) ? parse(text(siblings)) : List.of(cpu);
  }

  /** Reads the relative capacity that distinguishes Arm's big and little cores. */
  private String capacity(int cpu) throws IOException {
    Path capacity = ofCpu(cpu).resolve("cpu_capacity");
    return Files.exists(capacity) ? text(capacity) : "";
  }

  private Path ofCpu(int cpu) {
    return root.resolve("sys/devices/system/cpu/cpu" + cpu);
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.US_ASCII).strip();
  }

  /** Reads the kernel's form, such as {@code 0-3,8}. */
  static List<Integer> parse(String text) throws IOException {
    try {
      TreeSet<Integer> cpus = new TreeSet<>();
      for (String range : text.split(",", -1)) {
        String[] ends = range.split("-", 2);
        for (int cpu = Integer.parseInt(ends[0]);
            cpu <= Integer.parseInt(ends[ends.length - 1]);
            cpu++) {
          cpus.add(cpu);
        }
      }
      return new ArrayList<>(cpus);
    } catch (NumberFormatException e) {
      throw new IOException("invalid CPU list: " + text, e);
    }
  }

  /** Formats a CPU list for {@code taskset}. */
  static String format(List<Integer> cpus) {
    return cpus.stream().map(String::valueOf).collect(Collectors.joining(","));
  }
}
