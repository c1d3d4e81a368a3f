package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.CpuDemand;

/** Selects CPU limits as on another Linux machine, without applying them. */
public final class SimulatedMachine {

  private final CpuList cpus;
  private final ClaimedCores.Source source;
  private final int usableCpus;
  private final boolean allowsQuota;
  private Optional<CoreAssignment> assigned = Optional.empty();

  /**
   * Writes the machine's files. The threads of a core have consecutive numbers.
   *
   * @param threadsByCore the number of hardware threads of each core
   * @param usableCpus the number of all threads, or a container's lower limit
   */
  public SimulatedMachine(
      Path root, List<Integer> threadsByCore, int usableCpus, boolean allowsQuota)
      throws IOException {
    int first = 0;
    for (int threads : threadsByCore) {
      for (int cpu = first; cpu < first + threads; cpu++) {
        write(
            root.resolve("sys/devices/system/cpu/cpu" + cpu + "/topology/thread_siblings_list"),
            first + "-" + (first + threads - 1));
      }
      first += threads;
    }
    write(root.resolve("proc/self/status"), "Cpus_allowed_list:\t0-" + (first - 1));
    this.cpus = new CpuList(root);
    this.source = new FakeProc(root, first).source();
    this.usableCpus = usableCpus;
    this.allowsQuota = allowsQuota;
  }

  private static void write(Path file, String line) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, line + "\n");
  }

  /** Returns what each member gets. The other methods describe this selection. */
  public MemberCpus select(CpuDemand demand) throws InterruptedException {
    CpuLimiterSelector selector =
        new CpuLimiterSelector(
            share -> {
              assigned = Optional.of(CoreAssignment.of(cpus, share, source));
              return described(share);
            },
            List.of(
                share -> {
                  if (!allowsQuota) {
                    throw new IOException("no privileges");
                  }
                  return described(share);
                }));
    return selector
        .best(new ShareOfMachine(usableCpus, cpus.topology().orElseThrow()), demand)
        .memberCpus();
  }

  /** Limits that leave every command as it is. */
  private static CpuLimits described(Share share) {
    return new CommonCpu(List.of(), share.by("simulated"), Optional.empty());
  }

  /** The CPUs of each member; empty if members are not pinned. */
  public List<List<Integer>> memberCpus() {
    return assigned.map(CoreAssignment::members).orElse(List.of());
  }

  /** The CPUs that the generator may use. */
  public List<Integer> generatorCpus() throws IOException, InterruptedException {
    return assigned.isPresent() ? assigned.get().generator() : cpus.allowed("self");
  }

  /** The cores that the generator has to itself; empty if it is not pinned. */
  public OptionalInt generatorCores() {
    return assigned.stream().mapToInt(CoreAssignment::generatorCores).findFirst();
  }

  /** The CPU of the extra runs. */
  public int commonCpu() throws IOException, InterruptedException {
    if (assigned.isPresent()) {
      return assigned.get().commonCpu();
    }
    try (ClaimedCores claimed = source.take(cpus.reachableCores(), 1, 0)) {
      return Collections.max(claimed.choice().members().get(0).threads());
    }
  }
}
