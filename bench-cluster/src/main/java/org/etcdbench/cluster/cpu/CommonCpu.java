package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.MemberCpus;

/**
 * Runs the members of all compared variants or sizes on the same CPU. They then see the same clock
 * speed, cache and interference, so that the ratio of their CPU time varies least. Needs no
 * privileges.
 *
 * @param prefix the command that pins a member; empty if pinning is not available
 */
record CommonCpu(List<String> prefix, MemberCpus memberCpus) implements CpuLimits {

  private static final Share SHARE = new Share(1, 1, MemberCpus.Method.SIDE_BY_SIDE);

  /** Uses the last CPU, because the first ones handle interrupts. */
  static CommonCpu open(CpuList cpus) throws InterruptedException {
    try {
      return open(cpus, cpus.last());
    } catch (IOException e) {
      return unpinned(e);
    }
  }

  /** Uses the given CPU, even if this process may not run on it. */
  static CommonCpu open(CpuList cpus, int cpu) throws InterruptedException {
    CommonCpu pinned =
        new CommonCpu(
            SHARE.withThreads(List.of("taskset", "-c", Integer.toString(cpu))),
            SHARE.by("with single members on the same CPU"));
    try {
      CpuLimitProbe.require(
          pinned,
          process -> DedicatedCpus.allowed(cpus, process).equals(List.of(cpu)),
          "CPU affinity by taskset");
      return pinned;
    } catch (IOException e) {
      return unpinned(e);
    }
  }

  private static CommonCpu unpinned(IOException cause) {
    String how = "on any CPU, which is less precise (" + cause.getMessage() + ")";
    return new CommonCpu(List.of(), new MemberCpus(null, how, SHARE.method()));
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
    // the generator's affinity was not changed
  }
}
