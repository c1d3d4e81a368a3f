package org.etcdbench.runner;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.cpu.CoreShortage;
import org.etcdbench.cluster.cpu.CpuLimits;
import org.etcdbench.core.result.MemberCpus;

/** A view of shared CPU limits that does not close them. */
record BorrowedLimits(CpuLimits limits) implements CpuLimits {
  @Override
  public MemberCpus memberCpus() {
    return limits.memberCpus();
  }

  @Override
  public Optional<CoreShortage> shortage() {
    return limits.shortage();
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
    // the owner closes the limits
  }
}
