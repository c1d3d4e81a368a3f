package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.time.Time;

/**
 * Runs the members of all compared variants or sizes on the same CPU. They then see the same clock
 * speed, cache and interference, so that the ratio of their CPU time varies least. Needs no
 * privileges.
 *
 * @param prefix the command that pins a member; empty if pinning is not available
 * @param claimed the CPU's core; empty if these limits have not claimed it
 */
record CommonCpu(List<String> prefix, MemberCpus memberCpus, Optional<ClaimedCores> claimed)
    implements CpuLimits {

  private static final Share SHARE = new Share(1, 1, MemberCpus.Method.SIDE_BY_SIDE);
  private static final String HOW = "with single members on the same CPU";

  /** Claims an idle core, and uses one of its threads. */
  static CommonCpu open(CpuList cpus, Time time) throws InterruptedException {
    try {
      List<Integer> allowed = cpus.allowed("self");
      ClaimedCores claimed = ClaimedCores.Source.here(time).take(cpus.reachableCores(), 1, 0);
      List<Integer> core = claimed.choice().members().get(0).threads();
      int cpu = Collections.max(core.stream().filter(allowed::contains).toList());
      return open(cpus, cpu, Optional.of(claimed));
    } catch (IOException e) {
      return unpinned(e);
    }
  }

  /** Uses the given CPU, even if this process may not run on it. */
  static CommonCpu open(CpuList cpus, int cpu) throws InterruptedException {
    return open(cpus, cpu, Optional.empty());
  }

  private static CommonCpu open(CpuList cpus, int cpu, Optional<ClaimedCores> claimed)
      throws InterruptedException {
    CommonCpu pinned =
        new CommonCpu(
            SHARE.withThreads(List.of("taskset", "-c", Integer.toString(cpu))),
            SHARE.by(claimed.map(core -> core.describe(HOW)).orElse(HOW)),
            claimed);
    try {
      CpuLimitProbe.require(
          pinned,
          process -> DedicatedCpus.allowed(cpus, process).equals(List.of(cpu)),
          "CPU affinity by taskset");
      return pinned;
    } catch (IOException e) {
      pinned.close();
      return unpinned(e);
    } catch (InterruptedException e) {
      pinned.close();
      throw e;
    }
  }

  private static CommonCpu unpinned(IOException cause) {
    String how = "on any CPU, which is less precise (" + cause.getMessage() + ")";
    return new CommonCpu(List.of(), new MemberCpus(null, how, SHARE.method()), Optional.empty());
  }

  @Override
  public Optional<CoreShortage> shortage() {
    return claimed.flatMap(ClaimedCores::shortage);
  }

  @Override
  public List<String> within(String cluster, int member, List<String> command) {
    return Stream.concat(prefix.stream(), command.stream()).toList();
  }

  @Override
  public void hold(String cluster) {
    // the affinity applies from process start
  }

  @Override
  public void release(String cluster) {
    // the affinity ends with the process
  }

  @Override
  public void close() {
    claimed.ifPresent(ClaimedCores::close);
  }
}
