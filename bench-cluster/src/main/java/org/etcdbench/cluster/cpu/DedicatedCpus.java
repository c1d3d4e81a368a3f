package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.util.GeneratorCpus;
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

  /** Static, like the affinity of this process, which only one instance may narrow. */
  private static volatile OptionalInt commonCpu = OptionalInt.empty();

  private final Share share;
  private final CoreAssignment cores;
  private final List<Integer> before;
  private final AtomicBoolean closed = new AtomicBoolean();

  private DedicatedCpus(CpuList cpus, Share share) throws IOException {

    this.share = share;
    this.cores = CoreAssignment.of(cpus, share);
    this.before = cpus.allowed("self");
  }

  /**
   * Pins the generator to the cores that members do not get.
   *
   * @throws IOException if there are too few cores or pinning fails
   */
  static DedicatedCpus open(CpuList cpus, Share share) throws IOException, InterruptedException {
    DedicatedCpus own = new DedicatedCpus(cpus, share);
    CpuLimitProbe.require(
        own,
        process -> allowed(cpus, process).equals(own.cores.members().get(0)),
        "CPU affinity by " + TASKSET);
    if (!GeneratorCpus.pin(own.cores.generatorCores())) {
      throw new IOException("another benchmark in this process has dedicated CPUs");
    }
    boolean moved = false;
    try {
      pinThisProcess(own.cores.generator());
      moved = true;
      commonCpu = OptionalInt.of(own.cores.commonCpu());
      return own;
    } finally {
      if (!moved) {
        own.close();
      }
    }
  }

  /** A member's CPU, which this process may not use itself; empty unless cores are dedicated. */
  static OptionalInt commonCpu() {
    return commonCpu;
  }

  static List<Integer> allowed(CpuList cpus, long process) {
    try {
      return cpus.allowed(Long.toString(process));
    } catch (IOException e) {
      return List.of();
    }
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
    return share.by("pinned by CPU affinity");
  }

  @Override
  public List<String> within(String cluster, int member, List<String> command) throws IOException {
    if (member >= cores.members().size()) {
      throw new IOException("no dedicated CPUs are left for another member");
    }
    List<String> whole =
        new ArrayList<>(List.of(TASKSET, "-c", CpuList.format(cores.members().get(member))));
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
    commonCpu = OptionalInt.empty();
    try {
      pinThisProcess(before);
      GeneratorCpus.unpin();
    } catch (IOException e) {
      log.warn("the generator remains pinned: {}", e.getMessage());
    }
  }
}
