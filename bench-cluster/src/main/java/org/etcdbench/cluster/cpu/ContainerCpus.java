package org.etcdbench.cluster.cpu;

import java.util.Optional;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.jspecify.annotations.Nullable;

/**
 * The CPU limit that the container engine enforces for each member.
 *
 * @param memberCpus the limit as recorded in the result
 * @param limit null if members share all CPUs
 */
public record ContainerCpus(MemberCpus memberCpus, @Nullable Quota limit) {

  /**
   * A container's CPU quota.
   *
   * @param quotaUs CPU time per period, in microseconds
   * @param periodUs the period, in microseconds
   * @param threads the value of GOMAXPROCS
   */
  public record Quota(long quotaUs, long periodUs, int threads) {}

  /**
   * Divides this machine's CPUs among the members.
   *
   * @param largest the size of the largest cluster
   * @param enforced whether the engine supports CPU quotas
   * @throws IllegalArgumentException if the requested CPU count is unavailable or unenforceable
   */
  public static ContainerCpus of(CpuShare asked, int largest, boolean enforced) {
    return of(CpuDemand.of(asked, largest), enforced);
  }

  /** Divides this machine's CPUs according to a whole plan's demand. */
  public static ContainerCpus of(CpuDemand demand, boolean enforced) {
    CpuShare asked = demand.asked();
    if (asked == CpuShare.Rule.SHARED) {
      return new ContainerCpus(CpuLimits.NONE.memberCpus(), null);
    }
    ShareOfMachine machine = ShareOfMachine.here();
    Share share = machine.quota(demand).orElse(null);
    if (share == null) {
      return new ContainerCpus(machine.withoutQuota(demand).memberCpus(), null);
    }
    if (!enforced) {
      String why = "the container engine cannot limit CPUs on this kernel";
      if (asked instanceof CpuShare.Cpus) {
        throw new IllegalArgumentException("member-cpus is " + asked.label() + ", but " + why);
      }
      return new ContainerCpus(new MemberCpus(null, why, null), null);
    }

    return new ContainerCpus(
        share.by("limited to " + share.text() + " by the container engine"),
        new Quota(share.quotaUs(), share.periodUs(), share.threads()));
  }

  /** Returns the quota; empty if members share all CPUs. */
  public Optional<Quota> quota() {
    return Optional.ofNullable(limit);
  }
}
