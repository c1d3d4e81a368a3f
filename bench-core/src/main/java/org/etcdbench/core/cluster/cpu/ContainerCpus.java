package org.etcdbench.core.cluster.cpu;

import java.util.Optional;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.jspecify.annotations.Nullable;

/**
 * What each member in a container gets of the CPUs, for its engine to enforce.
 *
 * @param memberCpus the same for people
 * @param limit null where members share all CPUs, see {@link #quota()}
 */
public record ContainerCpus(MemberCpus memberCpus, @Nullable Quota limit) {

  /**
   * What an engine is told.
   *
   * @param quotaUs time that the container may run in each period, in microseconds
   * @param periodUs the period's length, in microseconds
   * @param threads that run Go code at a time (GOMAXPROCS), as if these were all CPUs
   */
  public record Quota(long quotaUs, long periodUs, int threads) {}

  /**
   * Shares out the CPUs of this machine.
   *
   * @param largest size of the largest cluster
   * @param enforced whether the engine can hold a container to a quota
   * @throws IllegalArgumentException if a number of CPUs was asked for that members cannot have, or
   *     cannot be held to
   */
  public static ContainerCpus of(CpuShare asked, int largest, boolean enforced) {
    return of(CpuDemand.of(asked, largest), enforced);
  }

  /** The same for everything that a plan needs. */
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

  /** What the engine is told; empty where members share all CPUs. */
  public Optional<Quota> quota() {
    return Optional.ofNullable(limit);
  }
}
