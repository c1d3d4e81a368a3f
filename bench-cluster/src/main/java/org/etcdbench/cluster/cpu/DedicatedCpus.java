package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReference;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Pins each member to cores that neither the generator nor another member of its cluster uses.
 * Needs no privileges and causes no throttling. All clusters get the same cores, so only one may be
 * under load at a time.
 */
final class DedicatedCpus implements CpuLimits {
  private static final String TASKSET = "taskset";

  /** Static, like the affinity of this process, which only one instance may narrow. */
  private static volatile OptionalInt commonCpu = OptionalInt.empty();

  private final Share share;
  private final CoreAssignment cores;
  private final AtomicReference<@Nullable GeneratorAffinity> generator = new AtomicReference<>();

  private DedicatedCpus(Share share, CoreAssignment cores) {
    this.share = share;
    this.cores = cores;
  }

  /**
   * Claims idle cores for the members, and pins the generator to others.
   *
   * @throws IOException if there are too few cores or pinning fails
   */
  static DedicatedCpus open(CpuList cpus, Share share, Time time)
      throws IOException, InterruptedException {
    DedicatedCpus own =
        new DedicatedCpus(share, CoreAssignment.of(cpus, share, ClaimedCores.Source.here(time)));
    try {
      CpuLimitProbe.require(
          own,
          process -> allowed(cpus, process).equals(own.cores.members().get(0)),
          "CPU affinity by " + TASKSET);
      own.generator.set(GeneratorAffinity.narrow(cpus, own.cores));
      commonCpu = OptionalInt.of(own.cores.commonCpu());
      return own;
    } catch (IOException | InterruptedException | RuntimeException e) {
      own.close();
      throw e;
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

  @Override
  public MemberCpus memberCpus() {
    return share.by(cores.claimed().describe("pinned by CPU affinity"));
  }

  @Override
  public Optional<CoreShortage> shortage() {
    return cores.claimed().shortage();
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
    GeneratorAffinity pinned = generator.getAndSet(null);
    if (pinned != null) {
      commonCpu = OptionalInt.empty();
      pinned.close();
    }
    cores.claimed().close();
  }
}
