package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.time.Time;

/** Limits each managed member to its CPU share. Thread-safe. */
public interface CpuLimits extends AutoCloseable {

  /** No limits, because the user asked for members to share all CPUs. */
  CpuLimits NONE = new Unlimited(MemberCpus.SHARED_ON_REQUEST.how());

  /** Describes each member's CPU share and how it is enforced. */
  MemberCpus memberCpus();

  /** Present if members are pinned, and too few cores were idle. */
  Optional<CoreShortage> shortage();

  /**
   * Wraps a member's command to run within its CPU share.
   *
   * @param cluster a valid file name, unique among open clusters
   * @param member a zero-based slot, unique among the cluster's running members
   * @throws IOException if the limit cannot be set
   */
  List<String> within(String cluster, int member, List<String> command) throws IOException;

  /**
   * Starts enforcing the limits once a cluster is ready. Where possible, members run unlimited
   * until then to speed up startup. Members that join or restart later are limited immediately.
   *
   * @throws IOException if the limits cannot be set
   */
  void hold(String cluster) throws IOException;

  /** Removes a cluster's limits after its members have exited. */
  void release(String cluster) throws InterruptedException;

  /** Removes all remaining limits. */
  @Override
  void close();

  /**
   * Runs all members on the same CPU; empty if this machine cannot pin processes. While members
   * have dedicated cores, it is one of those, so their clusters must not run at the same time.
   * Otherwise it is an idle one, which stays claimed until the limits are closed.
   */
  static Optional<CpuLimits> oneCpu(Time time) throws InterruptedException {
    OptionalInt ofMember = DedicatedCpus.commonCpu();
    CommonCpu cpu =
        ofMember.isPresent()
            ? CommonCpu.open(CpuList.HERE, ofMember.getAsInt())
            : CommonCpu.open(CpuList.HERE, time);
    return cpu.prefix().isEmpty() ? Optional.empty() : Optional.of(cpu);
  }

  /** Selects a limiting mechanism for a whole plan's demand. */
  static CpuLimits prepare(CpuDemand demand, Time time) throws InterruptedException {
    if (demand.pairing() == Pairing.SIDE_BY_SIDE) {
      return CommonCpu.open(CpuList.HERE, time);
    }
    return demand.asked() == CpuShare.Rule.SHARED
        ? NONE
        : CpuLimiterSelector.here(time).best(ShareOfMachine.here(), demand);
  }
}
