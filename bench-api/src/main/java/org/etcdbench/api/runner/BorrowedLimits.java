package org.etcdbench.api.runner;

import java.io.IOException;
import java.util.List;
import org.etcdbench.core.cluster.cpu.CpuLimits;
import org.etcdbench.core.result.MemberCpus;

/**
 * Limits that belong to somebody else, who closes them.
 *
 * @param limits whose they are
 */
record BorrowedLimits(CpuLimits limits) implements CpuLimits {
  @Override
  public MemberCpus memberCpus() {
    return limits.memberCpus();
  }

  @Override
  public List<String> within(String cluster, int member, List<String> command) throws IOException {
    return limits.within(cluster, member, command);
  }

  @Override
  public void hold(String cluster) throws IOException {
    limits.hold(cluster);
  }

  @Override
  public void release(String cluster) throws InterruptedException {
    limits.release(cluster);
  }

  @Override
  public void close() {
    // whoever lent them still needs them
  }
}
