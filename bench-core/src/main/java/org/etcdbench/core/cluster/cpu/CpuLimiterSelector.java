package org.etcdbench.core.cluster.cpu;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.time.Time;

/**
 * Selects a mechanism to limit members' CPUs. Prefers dedicated CPUs, which distort results least,
 * then the systemd user instance, which needs no privileges, then writable cgroups.
 */
record CpuLimiterSelector(CpuQuotas machine, Time time) {

  private interface Candidate {
    /**
     * Sets up the mechanism.
     *
     * @throws IOException if it is unavailable on this machine
     */
    CpuLimits open() throws IOException, InterruptedException;
  }

  CpuLimits best(ShareOfMachine shares, CpuDemand demand) throws InterruptedException {
    List<Candidate> candidates = new ArrayList<>();
    shares
        .dedicated(demand)
        .ifPresent(share -> candidates.add(() -> DedicatedCpus.open(CpuList.HERE, share)));
    Optional<Share> quota = shares.quota(demand);
    quota.ifPresent(
        share -> {
          candidates.add(() -> UserSystemd.open(machine, share));
          candidates.add(() -> ControlGroups.open(machine, share, time));
        });
    List<String> reasons = new ArrayList<>();
    for (Candidate candidate : candidates) {
      try {
        return candidate.open();
      } catch (IOException e) {
        reasons.add(e.getMessage());
      }
    }
    if (quota.isEmpty()) {
      return reasons.isEmpty() || demand.saturates()
          ? shares.withoutQuota(demand)
          : new Unlimited(reasons.get(0) + ", and a quota would add to the latency");
    }
    String why = "CPU limits are not available on this machine: " + String.join("; ", reasons);
    if (demand.asked() instanceof CpuShare.Cpus cpus) {
      throw new IllegalArgumentException(
          "member-cpus is " + cpus.label() + " for each member, but " + why);
    }
    return new Unlimited(why);
  }
}
