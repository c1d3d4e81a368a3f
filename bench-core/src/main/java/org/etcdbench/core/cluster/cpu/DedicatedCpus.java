package org.etcdbench.core.cluster.cpu;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.etcdbench.core.affinity.GeneratorCpus;
import org.etcdbench.core.result.MemberCpus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pins each member to cores that neither the generator nor another member of its cluster uses.
 * Needs no privileges and causes no throttling. All clusters get the same cores, so only one may be
 * under load at a time.
 */
final class DedicatedCpus implements CpuLimits {
  private static final Logger log = LoggerFactory.getLogger(DedicatedCpus.class);
  private static final String TASKSET = "taskset";

  /** taskset fails if a thread exits while it iterates over the threads. */
  private static final int MAX_TRIES = 3;

  private final Share share;
  private final List<List<Integer>> members;
  private final List<Integer> before;
  private final AtomicBoolean closed = new AtomicBoolean();

  private DedicatedCpus(Share share, List<List<Integer>> members, List<Integer> before) {
    this.share = share;
    this.members = members;
    this.before = before;
  }

  /**
   * Gives members the last cores, and the generator the first, which handle interrupts.
   *
   * @throws IOException if there are too few cores or pinning fails
   */
  static DedicatedCpus open(CpuList cpus, Share share) throws IOException, InterruptedException {
    int each = (int) share.cpus();
    if (each != share.cpus()) {
      throw new IOException("CPU affinity cannot assign a fraction of a CPU");
    }
    List<Integer> allowed = cpus.allowed("self");
    List<List<Integer>> cores = cpus.cores();
    List<List<Integer>> members = split(cores, each, share.largest());
    // the unused thread of a member's core stays idle
    List<List<Integer>> taken =
        cores.stream()
            .filter(core -> members.stream().anyMatch(member -> member.contains(core.get(0))))
            .toList();
    List<Integer> rest = new ArrayList<>(allowed);
    taken.forEach(rest::removeAll);
    DedicatedCpus own = new DedicatedCpus(share, members, allowed);
    CpuLimitProbe.require(
        own,
        process -> allowed(cpus, process).equals(members.get(0)),
        "CPU affinity by " + TASKSET);
    if (!GeneratorCpus.pin(cores.size() - taken.size())) {
      throw new IOException("another benchmark in this process has dedicated CPUs");
    }
    boolean moved = false;
    try {
      pinThisProcess(rest);
      moved = true;
      return own;
    } finally {
      if (!moved) {
        own.close();
      }
    }
  }

  static List<Integer> allowed(CpuList cpus, long process) {
    try {
      return cpus.allowed(Long.toString(process));
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Assigns exclusive cores to each member, leaving at least one for the generator. */
  static List<List<Integer>> split(List<List<Integer>> cores, int each, int members)
      throws IOException {
    int threads = cores.isEmpty() ? 1 : cores.get(0).size();
    int coresEach = (each + threads - 1) / threads;
    if (cores.size() < coresEach * members + 1) {
      throw new IOException(
          "too few cores for " + members + " members with " + each + " dedicated CPUs each");
    }
    List<List<Integer>> split = new ArrayList<>();
    int next = cores.size() - coresEach * members;
    for (int member = 0; member < members; member++) {
      split.add(
          cores.subList(next, next + coresEach).stream()
              .flatMap(List::stream)
              .limit(each)
              .sorted()
              .toList());
      next += coresEach;
    }
    return split;
  }

  private static void pinThisProcess(List<Integer> cpus) throws IOException {
    String self = Long.toString(ProcessHandle.current().pid());
    for (int tries = 1; ; tries++) {
      try {
        Commands.run(List.of(TASKSET, "-a", "-p", "-c", CpuList.format(cpus), self));
        return;
      } catch (IOException e) {
        if (tries == MAX_TRIES) {
          throw new IOException("cannot change the generator's CPU affinity: " + e.getMessage(), e);
        }
      }
    }
  }

  @Override
  public MemberCpus memberCpus() {
    return share.by("reserved by CPU affinity");
  }

  @Override
  public List<String> within(String cluster, int member, List<String> command) throws IOException {
    if (member >= members.size()) {
      throw new IOException("no dedicated CPUs are left for another member");
    }
    List<String> whole =
        new ArrayList<>(List.of(TASKSET, "-c", CpuList.format(members.get(member))));
    whole.addAll(share.withThreads(command));
    return whole;
  }

  @Override
  public void hold(String cluster) {
    // the affinity applies from process start
  }

  @Override
  public void release(String cluster) {
    // a CPU is free when its process has ended
  }

  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    try {
      pinThisProcess(before);
      GeneratorCpus.unpin();
    } catch (IOException e) {
      log.warn("the generator remains pinned: {}", e.getMessage());
    }
  }
}
