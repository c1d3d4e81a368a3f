package org.etcdbench.cluster.cpu;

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
record CpuLimiterSelector(Mechanism pinning, List<Mechanism> quotas) {

  /** A way to enforce a share. */
  interface Mechanism {
    /**
     * Sets up the mechanism.
     *
     * @throws IOException if it is unavailable on this machine
     */
    CpuLimits open(Share share) throws IOException, InterruptedException;
  }

  private record Candidate(Mechanism mechanism, Share share) {}

  /** Selects among the mechanisms of this machine. */
  static CpuLimiterSelector here(Time time) {
    CpuQuotas machine = CpuQuotas.here();
    return new CpuLimiterSelector(
        share -> DedicatedCpus.open(CpuList.HERE, share, time),
        List.of(
            share -> UserSystemd.open(machine, share),
            share -> ControlGroups.open(machine, share, time)));
  }

  CpuLimits best(ShareOfMachine shares, CpuDemand demand) throws InterruptedException {
    List<Candidate> candidates = new ArrayList<>();
    shares.dedicated(demand).ifPresent(share -> candidates.add(new Candidate(pinning, share)));
    Optional<Share> quota = shares.quota(demand);
    quota.ifPresent(share -> quotas.forEach(one -> candidates.add(new Candidate(one, share))));

    List<String> reasons = new ArrayList<>();
    for (Candidate candidate : candidates) {
      try {
        return candidate.mechanism().open(candidate.share());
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
