package org.etcdbench.core.cluster.cpu;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.time.Time;

/**
 * Looks for a means to limit members, the best first: CPUs of their own disturb them least; the
 * user's systemd needs no rights; control groups need root, or a container that may write them.
 */
record Means(CpuQuotas machine, Time time) {

  /** A means that may not be there. */
  private interface Candidate {
    /**
     * Prepares it.
     *
     * @throws IOException if this machine does not have it; the message says why
     */
    CpuLimits open() throws IOException, InterruptedException;
  }

  CpuLimits best(ShareOfMachine shares, CpuDemand demand) throws InterruptedException {
    List<Candidate> candidates = new ArrayList<>();
    shares
        .dedicated(demand)
        .ifPresent(share -> candidates.add(() -> OwnCpus.open(CpuList.HERE, share)));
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
