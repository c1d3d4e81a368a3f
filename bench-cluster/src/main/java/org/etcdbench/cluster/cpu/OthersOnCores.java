package org.etcdbench.cluster.cpu;

import static org.etcdbench.core.util.Units.PERCENT;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.etcdbench.cluster.cpu.CpuTicks.Task;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures how much other processes use the cores of pinned members, between two snapshots. The
 * children of this process that are pinned there, such as the member of a compared build, are not
 * other processes.
 */
public final class OthersOnCores {
  private static final Logger log = LoggerFactory.getLogger(OthersOnCores.class);

  /** The kernel rounds user and system time down to ticks, which matters in a short run. */
  private static final long ROUNDING_TICKS = 2;

  private final Path proc;
  private final Map<String, Set<Integer>> coresByMember = new HashMap<>();
  private final Map<Long, Child> children = new HashMap<>();
  private CpuTicks before = new CpuTicks(Map.of(), Map.of());
  private List<Integer> generatorCpus = List.of();
  private long selfBeforeTicks;

  private record Child(List<Integer> allowed, long beforeTicks) {}

  private OthersOnCores(Path proc) {
    this.proc = proc;
  }

  /** Takes the first snapshot, for the given process IDs by member name. */
  public static OthersOnCores start(Map<String, Long> members) {
    return start(
        Path.of("/"),
        members,
        () -> ProcessHandle.current().descendants().map(ProcessHandle::pid).toList());
  }

  static OthersOnCores start(Path root, Map<String, Long> members, Supplier<List<Long>> children) {
    OthersOnCores probe = new OthersOnCores(root.resolve("proc"));
    CpuList cpus = new CpuList(root);
    try {
      probe.findCores(cpus, members);
      if (!probe.coresByMember.isEmpty()) {
        children.get().forEach(id -> probe.addChild(cpus, id));
        probe.selfBeforeTicks = probe.ticks("self");
        probe.before = CpuTicks.read(probe.proc);
      }
    } catch (IOException e) {
      log.debug("cannot read the use of the members' cores", e);
      probe.coresByMember.clear();
    }
    return probe;
  }

  /** A member that is not pinned has inherited all CPUs of this process. */
  private void findCores(CpuList cpus, Map<String, Long> members) throws IOException {
    generatorCpus = cpus.allowed("self");
    for (Map.Entry<String, Long> member : members.entrySet()) {
      List<Integer> allowed = cpus.allowed(member.getValue().toString());
      if (!allowed.containsAll(generatorCpus)) {
        Set<Integer> threads = new TreeSet<>();
        for (int cpu : allowed) {
          threads.addAll(cpus.threadsOfCore(cpu));
        }
        coresByMember.put(member.getKey(), threads);
      }
    }
  }

  private void addChild(CpuList cpus, long id) {
    try {
      children.put(id, new Child(cpus.allowed(Long.toString(id)), ticks(Long.toString(id))));
    } catch (IOException e) {
      log.trace("a child process has ended", e);
    }
  }

  private long ticks(String process) throws IOException {
    return Task.read(proc.resolve(process)).ticks();
  }

  /**
   * Returns the use since the start by member, in percent of all threads of its cores. It omits
   * members that are not pinned, and cores on which a child process has ended or the generator may
   * have run for long.
   */
  public Map<String, Double> pctByMember() {
    if (coresByMember.isEmpty()) {
      return Map.of();
    }
    try {
      CpuTicks after = CpuTicks.read(proc);
      Map<Long, Long> usedTicks = childTicks();
      // The generator may run on a shared CPU, so the use of the whole machine is a second bound.
      long onMachine =
          after.busySince(before, after.all().keySet())
              - (ticks("self") - selfBeforeTicks)
              - usedTicks.values().stream().mapToLong(Long::longValue).sum();
      Map<String, Double> pct = new HashMap<>();
      coresByMember.forEach(
          (member, threads) -> {
            List<Long> own = childrenOn(threads);
            long all = after.allSince(before, threads);
            if (all > 0
                && usedTicks.keySet().containsAll(own)
                && generatorHadRoom(after, threads)) {
              long ownTicks = own.stream().mapToLong(id -> usedTicks.getOrDefault(id, 0L)).sum();
              long others = Math.min(onMachine, after.busySince(before, threads) - ownTicks);
              pct.put(member, PERCENT * Math.max(0, others - ROUNDING_TICKS) / all);
            }
          });
      return pct;
    } catch (IOException e) {
      log.debug("cannot read the use of the members' cores", e);
      return Map.of();
    }
  }

  /**
   * The kernel does not count a process's time by CPU. A generator that may use the members' core
   * mostly stays off it while a whole CPU is idle elsewhere.
   */
  private boolean generatorHadRoom(CpuTicks after, Set<Integer> threads) {
    List<Integer> elsewhere = generatorCpus.stream().filter(cpu -> !threads.contains(cpu)).toList();
    long idleTicks = after.allSince(before, elsewhere) - after.busySince(before, elsewhere);
    return elsewhere.size() == generatorCpus.size()
        || idleTicks * threads.size() > after.allSince(before, threads);
  }

  private List<Long> childrenOn(Set<Integer> threads) {
    return children.entrySet().stream()
        .filter(child -> threads.containsAll(child.getValue().allowed()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The ticks of the children that still run, since the start, by process ID. */
  private Map<Long, Long> childTicks() {
    Map<Long, Long> used = new HashMap<>();
    children.forEach(
        (id, child) -> {
          try {
            used.put(id, ticks(id.toString()) - child.beforeTicks());
          } catch (IOException e) {
            log.trace("a child process has ended", e);
          }
        });
    return used;
  }
}
