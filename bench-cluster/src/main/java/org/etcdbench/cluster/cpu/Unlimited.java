package org.etcdbench.cluster.cpu;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.MemberCpus;

/**
 * Lets members share all CPUs.
 *
 * @param why the reason, as a sentence fragment
 */
record Unlimited(String why) implements CpuLimits {
  @Override
  public MemberCpus memberCpus() {
    return new MemberCpus(null, why, null);
  }

  @Override
  public Optional<CoreShortage> shortage() {
    return Optional.empty();
  }

  @Override
  public List<String> within(String cluster, int member, List<String> command) {
    return command;
  }

  @Override
  public void hold(String cluster) {}

  @Override
  public void release(String cluster) {}

  @Override
  public void close() {}
}
